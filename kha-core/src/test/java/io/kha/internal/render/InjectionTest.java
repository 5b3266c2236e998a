package io.kha.internal.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Hostile;
import io.kha.InvalidClusterException;
import io.kha.Wording;
import io.kha.internal.shell.StubbedShell;
import io.kha.internal.util.Ip;
import io.kha.transport.ContainerSpec;
import io.kha.transport.Op;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Hostile text in every place of a cluster that takes text, and in every file and command that is made of it: it is refused by the name
 * of its setting, or all say what they say with a harmless text in that place, but for the text itself, and some do say it. What a shell
 * is given is then given to one. The places are found by reflection and the operations are the recipe's, so that what is new is tried as
 * well.
 */
@NullUnmarked
class InjectionTest {
    /** Texts that one place or another takes, to compare with. */
    private static final List<String> HARMLESS = List.of(
            "benign",
            "10.99.0.9",
            "10.99.0.0/16",
            "1.36.1",
            "registry.example.org/benign:1",
            "registry.example.org/benign",
            "/var/lib/benign",
            "https://benign.example.org/",
            "https://benign.example.org:2379",
            "benign:NoSchedule",
            "/etc/kubernetes/ssl",
            "vxlan",
            "1.36.2-1.1",
            "1.20.2-00",
            "10.0.0.98",
            "10.200.0.0/16",
            "(benign)",
            "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nbenign\n-----END PGP PUBLIC KEY BLOCK-----\n");

    private static final String NAMES =
            "[Addons.keep, Addons.purge, AptPrograms.key, AptPrograms.uri, AptPrograms.version, Binaries.dnsImage, Binaries.flanneld, Binaries.packages,"
                    + " Builder.dnsDomain, Builder.downloadEnvironment key, Builder.downloadEnvironment value, Builder.kubernetes, Builder.leaving, Builder.leaving address, Builder.leaving name,"
                    + " Builder.masters, Builder.masters address, Builder.masters name, Builder.outForRepair, Builder.serviceSubnet, Builder.workers,"
                    + " Builder.workers address, Builder.workers name, CloudProvider.controller, CloudProvider.providerId, Cluster.name, Cni.backend, Cni.bridge, Cni.calico, Cni.chart, Cni.cilium, Cni.flannel,"
                    + " Cni.image, Cni.install, Cni.manifest, Cni.none, Cni.pluginImage, Cni.podSubnet, Cni.policyImage,"
                    + " ContainerdSettings.defaultRuntime, ContainerdSettings.root, ContainerdSettings.runtimes key, ContainerdSettings.runtimes value,"
                    + " Dns.limits key, Dns.limits value, Dns.requests key, Dns.requests value, Dns.upstream, Dns.zone,"
                    + " DualStack.address, DualStack.of, DualStack.podSubnet, DualStack.serviceSubnet, Endpoint.existing, Endpoint.vip, Etcd.dataDir, Etcd.external, Etcd.extraArgs key,"
                    + " Etcd.extraArgs value, Etcd.image, Etcd.members, Etcd.members address, Etcd.members name,"
                    + " ExistingEtcd.caFile, ExistingEtcd.certFile, ExistingEtcd.credentials, ExistingEtcd.endpoints, ExistingEtcd.keyFile,"
                    + " Hardening.exempt, Hardening.podSecurity, Images.login, Images.mirror, Images.repository, Kubeadm.admissionConfig, Kubeadm.auditPolicy, Kubeadm.authenticationConfig, Kubeadm.certSans, Kubeadm.certificatesDir, Kubeadm.extraArg, Kubeadm.extraArgs key, Kubeadm.extraArgs value,"
                    + " Kubeadm.file, Kubeadm.ignorePreflight, Kubeadm.kubeProxy key, Kubeadm.kubeProxy value, Kubeadm.kubectlUsers, Kubeadm.kubelet key,"
                    + " Kubeadm.kubelet value,"
                    + " Kubeadm.patches key, Kubeadm.patches value, Kubeadm.schedulerConfig, Kubeadm.stopAccepting, Nginx.image,"
                    + " Oidc.ca, Oidc.clientId, Oidc.groupsClaim, Oidc.groupsPrefix, Oidc.issuer, Oidc.usernameClaim, Oidc.usernamePrefix,"
                    + " OperatingSystem.debianPackages, OperatingSystem.file, OperatingSystem.hosts key, OperatingSystem.hosts value,"
                    + " OperatingSystem.modules, OperatingSystem.packages, OperatingSystem.ports, OperatingSystem.repository, OperatingSystem.rhelPackages, OperatingSystem.services, OperatingSystem.sysctl key, OperatingSystem.sysctl value,"
                    + " Pki.clusterCa, Pki.etcdCa, Pki.frontProxyCa,"
                    + " Pool.hosts, Pool.hosts address, Pool.hosts name, Pool.kubelet key, Pool.kubelet value, Pool.kubeletArgs key, Pool.kubeletArgs value,"
                    + " Pool.labels key, Pool.labels value, Pool.maxUnavailable,"
                    + " Pool.named, Pool.taints, SnapshotTimer.folder, Vip.on]";

    /** Settings that take no text of these, hostile or harmless, or whose text goes into no file and no command, and why. */
    private static final Map<String, String> NOWHERE = Map.ofEntries(
            Map.entry(
                    "Builder.leaving name",
                    "only commands on a running cluster have it, and it is an RFC 1123 label: HostileTextTest"),
            Map.entry(
                    "Binaries.dnsImage",
                    "only a manifest of kha-k8s has it, and it is checked as the name of an image"),
            Map.entry("Builder.downloadEnvironment key", "only the controller's downloads use it: ProxyVariablesTest"),
            Map.entry("Builder.downloadEnvironment value", "the same"),
            Map.entry("Builder.outForRepair", "only names a host of the definition: RepairTest"),
            Map.entry("Binaries.flanneld", "three numbers, for a cluster with Docker and flannel: BinariesTest"),
            Map.entry("Hardening.podSecurity", "one of three words: HardeningSettingsTest"),
            Map.entry("Images.mirror", "a registry and an address, which one text is not: InvalidClusterTest"),
            Map.entry("Kubeadm.auditPolicy", "a whole document, which is a file of its own: ChangedClusterTest"),
            Map.entry("Kubeadm.admissionConfig", "a whole document, which is a file of its own: FilesDefinitionTest"),
            Map.entry("Kubeadm.authenticationConfig", "the same"),
            Map.entry("Kubeadm.schedulerConfig", "the same"),
            Map.entry("Kubeadm.patches value", "the same"),
            Map.entry("Kubeadm.patches key", "it is refused unless kubeadm reads it: FilesDefinitionTest"),
            Map.entry("Kubeadm.stopAccepting", "it is only compared with the values of flags: IssuerChangeTest"),
            Map.entry("Oidc.ca", "certificates, which are a file of their own"),
            Map.entry("Kubeadm.kubectlUsers", "the name of a user whom the host is asked for: KubectlUsersTest"),
            Map.entry(
                    "OperatingSystem.repository",
                    "a file's name is refused unless package managers read it, and its text is nobody else's: SystemCheck"),
            Map.entry(
                    "Pki.clusterCa",
                    "a certificate and its key, which are taken together and as they are: PkiCheckTest"),
            Map.entry("OperatingSystem.ports", "numbers and a protocol, which are checked as such: SystemNamesTest"),
            Map.entry(
                    "OperatingSystem.rhelPackages", "these hosts are Debian's, and it is checked as debianPackages is"),
            Map.entry("OperatingSystem.services", "the name of a unit that the host is asked for: SystemNamesTest"),
            Map.entry(
                    "OperatingSystem.sysctl value", "it needs the name of a kernel setting beside it: SystemNamesTest"),
            Map.entry("OperatingSystem.hosts key", "it needs an address beside it: NodeSettingsImportedTest"),
            Map.entry("Addons.keep", "it is only compared with the names of add-ons"),
            Map.entry("Addons.purge", "it is only compared with the names of add-ons"),
            Map.entry("Pki.etcdCa", "the same"),
            Map.entry("Pki.frontProxyCa", "the same"),
            Map.entry("CloudProvider.controller", "a whole manifest, which only the API gets"),
            Map.entry("ExistingEtcd.credentials", "certificates and a key, which are taken together and as they are"),
            Map.entry("Dns.limits key", "only the API gets it, and it is one of three names: DnsDefinitionTest"),
            Map.entry("Dns.limits value", "only the API gets it, and it is checked as an amount: DnsDefinitionTest"),
            Map.entry("Dns.requests key", "the same as for limits"),
            Map.entry("Dns.requests value", "the same as for limits"),
            Map.entry("Dns.upstream", "only the API gets it, and it is checked as an address: DnsDefinitionTest"),
            Map.entry("Dns.zone", "a name and an address, which one text is not: DnsDefinitionTest"),
            Map.entry("Pool.labels key", "only the API gets it, and it is checked as a label"),
            Map.entry("Pool.labels value", "only the API gets it, and it is checked as a label"),
            Map.entry("Pool.maxUnavailable", "a number or a share, for the order of work"),
            Map.entry("Pool.named", "no file or command has the name of a pool"),
            Map.entry("Pool.taints", "it is checked and written in three parts: PoolTest"),
            Map.entry("DualStack.address", "an address of the other family, which is checked as one: TwoFamiliesTest"),
            Map.entry("DualStack.of", "a network of the other family, which is checked as one: TwoFamiliesTest"),
            Map.entry("DualStack.podSubnet", "a network of the other family, which is checked as one: TwoFamiliesTest"),
            Map.entry(
                    "DualStack.serviceSubnet",
                    "a network of the other family, which is checked as one: TwoFamiliesTest"));

    /** What Linux takes as one argument, and some less (MAX_ARG_STRLEN). */
    private static final int MOST = 100_000;

    @TempDir
    Path folder;

    private final Sinks sinks = new Sinks();
    private final Map<String, String> wrong = new TreeMap<>(); // one example each
    private final Map<String, Integer> taken = new TreeMap<>();
    private final Map<String, Boolean> arrived = new TreeMap<>(); // whether any sink has it
    private final Set<Op> operations = new LinkedHashSet<>();

    @Test
    void places_areAllFound() {
        var parts = Place.parts().stream().map(p -> (Object) p.type()).toList();
        var settings = Arrays.stream(Cluster.Builder.class.getMethods())
                .filter(m -> m.getParameterCount() == 1
                        && m.getParameterTypes()[0].getPackageName().equals("io.kha"))
                .map(m -> m.getParameterTypes()[0])
                .map(t -> (Object) (t.isArray() ? t.getComponentType() : t))
                .filter(t -> t != Host.class && t != ContainerRuntime.class && t != Wording.class)
                .distinct()
                .toList();
        assertTrue(parts.containsAll(settings), () -> parts + " are tried, of " + settings);
        assertEquals(
                NAMES,
                Place.all().stream()
                        .map(Place::name)
                        .distinct()
                        .sorted()
                        .toList()
                        .toString());
    }

    @Tag("slow")
    @Test
    void textArrivesAsItIs_orIsRefusedByTheNameOfItsSetting() throws Exception {
        var canary = folder.resolve("canary");
        var texts = Hostile.texts(canary.toString());
        assertTrue(texts.size() >= 1000);
        for (var base : Place.BASES.keySet()) {
            for (var place : Place.all()) {
                put(base, place, texts);
            }
        }
        assertEquals(Map.of(), wrong);
        assertEquals(
                NOWHERE.keySet(),
                arrived.keySet().stream().filter(name -> !arrived.get(name)).collect(Collectors.toSet()),
                "settings whose text goes nowhere");
        assertTrue(taken.getOrDefault("Kubeadm.extraArgs value", 0) >= 300, () -> "most is only refused: " + taken);
        run();
        assertFalse(Files.exists(canary));
    }

    private void put(String base, Place place, Set<String> texts) throws Exception {
        var harmless = harmless(base, place);
        var before = harmless == null ? null : changed(base, place, harmless);
        if (before == null) {
            arrived.putIfAbsent(place.name(), false);
        } else {
            operations.addAll(sinks.operations(place.cluster(base, harmless), before.keySet()));
            arrived.merge(place.name(), Sinks.has(List.copyOf(before.values()), harmless), Boolean::logicalOr);
        }
        for (var text : texts) {
            Cluster cluster;
            try {
                cluster = place.cluster(base, text);
            } catch (InvalidClusterException e) {
                if (!named(place, e)) {
                    wrong.putIfAbsent(place.name() + " is not named", e.getMessage());
                }
                continue;
            }
            if (!isLookedUp(cluster)) {
                continue;
            }
            taken.merge(place.name(), 1, Integer::sum);
            // A blank policy or folder is none. A login arrives in base64, which no replacement matches;
            // BehindProxyTest has
            // awkward ones.
            if ((place.name().matches("Kubeadm.(auditPolicy|certificatesDir|.*Config)|Oidc.ca")
                            && text.replace('\ufeff', ' ').isBlank())
                    || place.name().equals("Images.login")) {
                continue;
            }
            if (before == null) {
                wrong.putIfAbsent(place.name() + " needs a harmless text", text);
            } else if (!text.isBlank()
                    && !arrives(
                            before, harmless, text, cluster) // or without blanks and capitals that say nothing there
                    && !arrives(before, harmless, text.strip().toLowerCase(Locale.ROOT), cluster)) {
                wrong.merge(place.name() + " changes files", text, (a, b) -> a.length() < 200 ? a + " | " + b : a);
            }
            operations.addAll(sinks.operations(cluster, before == null ? Set.of() : before.keySet()));
        }
    }

    /** What a harmless text in a place changes of all that is made of the cluster: there hostile text arrives, too. */
    private Map<String, Object> changed(String base, Place place, String harmless) throws Exception {
        var without =
                sinks.of(Place.BASES.get(base).apply(Cluster.builder("prod")).build());
        var with = sinks.of(place.cluster(base, harmless));
        with.entrySet()
                .removeIf(e -> e.getValue().equals(without.get(e.getKey())) && !Sinks.has(e.getValue(), harmless));
        return with;
    }

    private boolean arrives(Map<String, Object> before, String harmless, String text, Cluster cluster) {
        try {
            return Sinks.sorted(Sinks.replaced(before, harmless, text))
                    .equals(Sinks.sorted(sinks.of(cluster, before.keySet())));
        } catch (RuntimeException _) {
            return false; // a file that its parser does not take
        }
    }

    private static String harmless(String base, Place place) throws Exception {
        for (var text : HARMLESS) {
            try {
                if (isLookedUp(place.cluster(base, text))) {
                    return text;
                }
            } catch (InvalidClusterException _) {
                continue;
            }
        }
        return null;
    }

    /** Steps get only addresses. A DNS name goes to the resolver, and on as the host's name, which has places of its own. */
    private static boolean isLookedUp(Cluster cluster) {
        return Stream.concat(cluster.hosts().stream(), cluster.leaving().stream())
                .allMatch(host -> Ip.address(host.address()).isPresent());
    }

    private static boolean named(Place place, InvalidClusterException e) {
        var setting = place.method().getName().toLowerCase(Locale.ROOT);
        return e.problems().stream()
                .filter(Diagnostic::isError)
                .map(p -> p.where().toLowerCase(Locale.ROOT))
                .anyMatch(where -> where.contains(setting)
                        || !place.part().name().isEmpty()
                                && where.contains(place.part().name()));
    }

    /** Has a shell do what shells were to do. */
    private void run() throws Exception {
        var shell = new StubbedShell(
                Files.createDirectory(folder.resolve("shell")),
                "docker",
                "kubeadm",
                "ip",
                "iptables",
                "flock",
                "ip6tables");
        var containers = operations.stream()
                .filter(op -> op instanceof Op.RunContainer c && bytes(c.spec().command()) < MOST)
                .toList();
        assertTrue(containers.size() >= 800, () -> "containers: " + containers.size());
        var wanted = new ArrayList<List<String>>();
        for (var op : containers) {
            wanted.add(docker(((Op.RunContainer) op).spec()));
        }
        assertEquals(
                wanted,
                shell.done(containers).stream()
                        .filter(call -> call.get(1).equals("run"))
                        .toList());
        var commands = new ArrayList<Op>();
        for (var op : operations) {
            if (op instanceof Op.Exec e && e.describe().startsWith("run kubeadm")) {
                var argv =
                        e.argv().subList(e.argv().indexOf("kubeadm"), e.argv().size());
                commands.add(new Op.Exec(argv, null, null, e.limit(), Map.of()));
            }
        }
        assertEquals(commands.stream().map(op -> ((Op.Exec) op).argv()).toList(), shell.done(commands));
        assertTrue(commands.size() >= 50, () -> "commands: " + commands.size());
        var scripts = operations.stream()
                .filter(op -> op instanceof Op.WriteFile w && w.path().equals(PodRoutes.SCRIPT))
                .map(op -> new String(((Op.WriteFile) op).content().inline(), UTF_8))
                .toList();
        assertFalse(scripts.isEmpty());
        shell.lend("grep", "sed");
        var bridge = Files.writeString(
                folder.resolve("bridge"), BridgeCni.conflist(List.of("10.0.0.0/24"), Optional.empty()));
        for (var script : scripts) {
            var local = script.replace("/run/", "") // its lock goes into the test's folder
                    .replace(BridgeCni.PATH, bridge.toString());
            var calls = shell.ran(local, "/bin/sh");
            assertEquals(List.of("-force", "-batch", "-"), calls.getLast().subList(2, 5));
            var routes = script.substring(script.indexOf("\nroute replace"));
            assertTrue(routes.matches("\n(route replace [0-9a-f.:/]+ via [0-9a-f.:]+ proto 107\n)+ROUTES\n"), script);
        }
    }

    private static List<String> docker(ContainerSpec spec) {
        var words = new ArrayList<>(List.of("docker", "run", "--detach", "--name", spec.name(), "--network", "host"));
        words.addAll(List.of("--restart", "always"));
        spec.labels().forEach((label, value) -> words.addAll(List.of("--label", label + "=" + value)));
        spec.mounts().forEach((from, to) -> words.addAll(List.of("--volume", from + ":" + to)));
        words.addAll(List.of("--", spec.image()));
        words.addAll(spec.command());
        return words;
    }

    private static int bytes(List<String> words) {
        return String.join(" ", words).getBytes(UTF_8).length;
    }
}
