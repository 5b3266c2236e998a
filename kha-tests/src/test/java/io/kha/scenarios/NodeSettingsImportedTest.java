package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What nodes have beside kubeadm's ConfigMaps: it is imported, or kept and named. */
class NodeSettingsImportedTest {
    private static final String EXTRA = "/etc/default/kubelet";
    private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    private static final String FIELDS = "/var/lib/kubelet/config.yaml";
    private static final String CONTAINERD = "/etc/containerd/config.toml";
    private static final String MIRRORS = "/etc/containerd/certs.d/docker.io/hosts.toml";
    private static final List<String> ADOPTION = List.of(
            "adopt/kube-proxy",
            "settings/stored",
            "adopt/node",
            "host/identity",
            "host/hosts",
            "stacked/identity",
            "timer/set");
    private static final Host M1 = Host.of("m1", "10.0.0.11");
    private static final Host M2 = Host.of("m2", "10.0.0.12");
    private static final Host W1 = Host.of("w1", "10.0.0.21");
    private static final Host W2 = Host.of("w2", "10.0.0.22");

    private final Cluster built = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.3")
                    .masters(M1)
                    .workers(W1)
                    .etcd(Etcd.stacked())
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))
                    .network(Cni.flannel("10.244.0.0/16")));
    private final SimulatedFleet fleet = SimulatedFleet.of(List.of(M1, M2, W1, W2));
    private final Kha kha = Kha.over(fleet, o -> o.executor(Runnable::run));
    private final SimulatedHost master = fleet.host("m1");
    private final SimulatedHost worker = fleet.host("w1");

    @AfterEach
    void close() {
        kha.close();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), () -> word + " is not in " + said));
    }

    private static void omits(Object said, String... words) {
        Stream.of(words).forEach(word -> assertFalse(said.toString().contains(word), () -> word + " is in " + said));
    }

    private static void append(SimulatedHost host, String path, String text) {
        host.write(path, host.text(path) + text);
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(PlannedStep::id).distinct().toList();
    }

    private Plan apply(Cluster cluster) {
        var plan = kha.plan(cluster);
        assertFalse(plan.isDestructive(), plan::summary);
        kha.apply(confirmed(plan)).orThrow();
        return plan;
    }

    private void byHand(Cluster cluster) {
        apply(cluster);
        fleet.hosts()
                .forEach(host -> List.of(
                                "/var/lib/kha", "/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-join.yaml")
                        .forEach(host::delete));
    }

    @Test
    void theAddressOfNodeLocalDnsReachesNewHosts() {
        byHand(built);
        for (var host : List.of(master, worker)) {
            var others = host.text(FIELDS).replaceAll("(?m)^clusterDNS:.*\n( *- .*\n)*", "");
            host.write(FIELDS, others + "clusterDNS:\n- 169.254.20.10\n");
            host.addAddress("169.254.20.10");
        }
        var found = kha.adopt(M1);
        assertEquals(List.of("169.254.20.10"), found.kubeadm().kubelet().get("clusterDNS"));
        omits(found.warnings(), "clusterDNS");
        omits(ids(apply(found)), "settings/kubelet");
        apply(found.with(c -> c.programs(built.programs()).workers(W1, W2)));
        says(fleet.host("w2").text(FIELDS), "169.254.20.10");
    }

    @Test
    void sharedSettingsReachNewHostsAndCanBeChanged() {
        byHand(built.with(c -> c.images(i -> i.repository("registry.lan/k8s"))));
        for (var host : List.of(master, worker)) {
            host.write(EXTRA, "KUBELET_EXTRA_ARGS=\"--max-pods 200 --node-ip=" + host.address() + " --v=2\"\n");
            append(host, FIELDS, "podPidsLimit: 900\n");
            append(host, CONTAINERD, "[plugins.\"io.containerd.grpc.v1.cri\".x]\nmax_concurrent_downloads = 9\n");
            append(host, "/etc/hosts", "10.0.0.5 registry.lan other\nff02::1 ip6-allnodes\n10.0.0.21 w1.lan alias\n");
            host.write(MIRRORS, "[host.\"https://registry.lan\"]\n  skip_verify = true\n");
            append(host, MIRRORS, "[host.\"https://me:hunter2@private.lan\"]\n");
        }
        worker.write(EXTRA, worker.text(EXTRA).replace("--v=2", "--v=4 --resolv-conf=/etc/mine"));
        var found = kha.adopt(M1);
        assertEquals(Map.of("max-pods", "200"), found.kubeadm().extraArgs(Kubeadm.Component.KUBELET));
        assertEquals(Map.of("max-pods", "200", "v", "4"), found.node(W1).kubeletArgs());
        assertEquals(found, Definition.parse(Definition.toYaml(found)));
        says(found.warnings(), "max_concurrent_downloads", "skip_verify", "--resolv-conf", "config_path");
        says(found.warnings(), "a mirror with credentials in " + MIRRORS);
        omits(found.warnings(), "hunter2", "podPidsLimit", "max-pods", "node-ip");
        says(found.warnings(), "other in /etc/hosts");
        omits(found.warnings(), "registry.lan in", "localhost", "ip6-allnodes", "alias");

        var both = kha.plan(found.with(c -> c.programs(built.programs()).workers(W1, W2, Host.of("w3", M2.address()))));
        says(both.summary(), "will lack settings of w1\n  --> w2, w3\n");
        assertEquals(
                Set.of(List.of("w2", "w3")),
                both.diagnostics().stream()
                        .filter(it -> it.what().contains("will lack"))
                        .map(Diagnostic::hosts)
                        .collect(Collectors.toSet()));
        assertEquals(2, both.problems().toString().split("max_concurrent_downloads", -1).length, both::summary);

        var extra = worker.text(EXTRA);
        assertEquals(ADOPTION, ids(apply(found)));
        assertEquals(extra, worker.text(EXTRA));
        assertTrue(kha.plan(found).isUpToDate());
        omits(kha.verify(found), "--max-pods", "podPidsLimit");

        var more = found.with(c -> c.programs(built.programs()).workers(W1, W2));
        var lacks = apply(more).problems();
        says(lacks, "w2 will lack settings of w1", "max_concurrent_downloads", "--resolv-conf", "the pool pool-1");
        says(lacks, "a mirror with credentials", "other in /etc/hosts");
        omits(lacks, "max-pods", "podPidsLimit", "hunter2");
        var added = fleet.host("w2");
        says(added.text(FLAGS), "--max-pods=200", "--node-ip=10.0.0.22");
        says(added.text(FIELDS), "podPidsLimit: 900");
        says(added.text(MIRRORS), "https://registry.lan");
        says(added.text("/etc/hosts"), "10.0.0.5 registry.lan");

        master.write(EXTRA, "");
        master.write(
                "/etc/systemd/system/kubelet.service.d/20-mine.conf",
                "[Service]\nEnvironment=\"KUBELET_EXTRA_ARGS=--max-pods=200\"\n");
        var changed = more.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.KUBELET, Map.of("max-pods", "150")))
                .system(s -> s.hosts(Map.of("registry.lan", "10.0.0.6")))
                .images(i -> i.mirror("docker.io", "https://new.example.org")));
        var plan = apply(changed);
        assertEquals(
                List.of("m1"),
                plan.problems().stream()
                        .filter(it -> it.what().contains("KUBELET_EXTRA_ARGS overrides"))
                        .map(it -> it.where())
                        .toList());
        assertEquals(extra.replace("--max-pods 200 ", ""), worker.text(EXTRA));
        says(worker.text(FLAGS), "--max-pods=150");
        says(worker.text("/etc/hosts"), "10.0.0.6 registry.lan", "10.0.0.5 other # kha, was: 10.0.0.5 registry.lan");
        says(worker.text(MIRRORS), "new.example.org");
        says(ids(plan), "images/mirrors-used");

        apply(changed.with(
                c -> c.kubernetes("1.35.2").system(s -> s.withoutHosts(s.hosts().keySet()))));
        says(worker.text(FIELDS), "podPidsLimit: 900");
        says(worker.text("/etc/hosts"), "\n10.0.0.5 registry.lan other\n");
    }

    @Test
    void editsAreNamedByThePlansThatAddAMasterOrLoseThem() {
        byHand(built.with(c -> c.endpoint(Endpoint.vip("10.0.0.80"))));
        var stored = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";
        var configMap = fleet.ask("GET", stored, "", "").body();
        var gated = configMap.replaceFirst("kubernetesVersion:", "featureGates: {Mine: true}\\\\n$0");
        assertTrue(fleet.ask("PUT", stored, "application/json", gated).found());
        for (var host : List.of(master, worker)) {
            append(host, CONTAINERD, """
                    [plugins."io.containerd.grpc.v1.cri".registry.mirrors."docker.io"]
                      endpoint = [
                        "https://one.example.org/", # near
                        "https://two.example.org"
                      ]
                    """);
        }
        var found = kha.adopt(M1);
        assertEquals(
                Map.of("docker.io", List.of("https://one.example.org", "https://two.example.org")),
                found.images().mirrors());
        assertTrue(ADOPTION.containsAll(ids(apply(found))));

        var manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
        master.write(
                manifest,
                master.text(manifest).replaceFirst("(?m)^( *- )kube-apiserver$", "$0\n$1--oidc-client-id=kubernetes"));
        var packaged = found.with(c -> c.programs(built.programs()));
        says(
                kha.plan(packaged.with(c -> c.masters(M1, M2))).problems(),
                "m2 will lack settings of m1: --oidc-client-id in " + manifest);
        omits(kha.plan(packaged.with(c -> c.workers(W1, W2))).problems(), "will lack");
        says(
                kha.plan(found.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "2")))))
                        .summary(),
                "kubeadm-config (featureGates.Mine)");
    }

    @Test
    void entriesOfOthersStayInSharedLists() {
        var bridged = built.with(c -> c.network(Cni.bridge("10.244.0.0/16")));
        apply(bridged);
        var list = "/etc/cni/net.d/10-kha.conflist";
        worker.write(list, worker.text(list).replaceFirst("]\\s*}\\s*$", ", {\"type\": \"istio-cni\"}]}"));
        worker.write(
                CONTAINERD, worker.text(CONTAINERD).replaceFirst("(?m)^(imports = .*\")]", "$1, \"/opt/kata.toml\"]"));
        assertTrue(kha.plan(bridged).isUpToDate());

        var plan = apply(bridged.with(c -> c.workers(W1, W2)
                .network(Cni.bridge("10.244.0.0/16").mtu(1400))
                .system(s -> s.containerd(d -> d.defaultRuntime("runc")))));
        says(plan.problems(), "w2 will lack settings of w1: imports in " + CONTAINERD);
        says(worker.text(list), "istio-cni", "1400");
        says(worker.text(CONTAINERD), "conf.d/*.toml\", \"/opt/kata.toml\"]", "default_runtime_name");
    }

    @Test
    void badNamesAndAddressesAreRefused() {
        Map.of("a b", "is not a DNS name", "api\nx", "is not a DNS name", "m1", "has this name already")
                .forEach((name, words) -> says(refusal(name, "10.0.0.5"), words));
        says(refusal("api", "10.0.0.5 evil"), "system.hosts.api", "is not an IP address");
    }

    private String refusal(String name, String address) {
        return assertThrows(
                        InvalidClusterException.class,
                        () -> built.with(c -> c.system(s -> s.hosts(Map.of(name, address)))))
                .getMessage();
    }
}
