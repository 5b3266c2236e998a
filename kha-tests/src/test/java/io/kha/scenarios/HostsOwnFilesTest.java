package io.kha.scenarios;

import static io.kha.Kubeadm.Component.APISERVER;
import static io.kha.Kubeadm.Component.KUBELET;
import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.ContainerRuntime;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.SnapshotTimer;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A changed definition takes no file, key, snapshot or folder from a host without saying so. */
class HostsOwnFilesTest {
    private static final String SSHD = "/etc/ssh/sshd_config";
    private static final String KEYS = "/etc/pki/own/keys.yaml";
    private static final String FLAG = "encryption-provider-config";
    private static final Cluster PLAIN = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Hosts.range("10.0.0.1", 1))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private static final Cluster TWO = PLAIN.with(c -> c.masters(Hosts.range("10.0.0.1", 2)));

    private SimulatedFleet fleet;
    private Kha kha;

    private SimulatedHost running(Cluster cluster) {
        fleet = cluster.equals(PLAIN) ? Built.withoutDefaults(cluster) : Built.fleet(cluster);
        kha = Built.kha(fleet);
        return fleet.host(cluster.masters().getFirst().name());
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private static Cluster with(Cluster cluster, String path, String text) {
        return cluster.with(c -> c.system(s -> s.file(path, ConfigFile.text(text))));
    }

    private static Cluster flag(Cluster cluster, Kubeadm.Component program, String name, String value) {
        return cluster.with(c -> c.kubeadm(k -> k.extraArgs(program, Map.of(name, value))));
    }

    /** Each key is its name and its secret, or the word identity. */
    private static String keys(String... keys) {
        return Stream.of(keys)
                .map(key -> key.equals("identity")
                        ? "{identity: {}}"
                        : key.replaceFirst("(.*)=(.*)", "{aescbc: {keys: [{name: $1, secret: hidden-$2}]}}"))
                .collect(Collectors.joining(
                        ", ",
                        "kind: EncryptionConfiguration\nresources: [{resources: [secrets], providers: [",
                        "]}]\n"));
    }

    private static Cluster encrypted(Cluster cluster, String... keys) {
        return flag(cluster, APISERVER, FLAG, KEYS)
                .with(c ->
                        c.system(s -> s.file(KEYS, ConfigFile.text(keys(keys)).mode("0600"))));
    }

    private List<String> destroyed(Cluster wanted) {
        var plan = kha.plan(wanted);
        assertEquals(List.of(), plan.errors());
        return plan.destroys().stream()
                .map(loss -> loss.kind() + " " + loss.name())
                .distinct()
                .toList();
    }

    private void refuses(Cluster wanted, String words) {
        var plan = kha.plan(wanted);
        assertTrue(plan.errors().toString().contains(words), plan::diff);
        assertFalse(plan.errors().toString().contains("hidden-"));
    }

    /** kubeadm mounts only the folders of authorities from 1.31 on. */
    @Test
    void theApiserverSeesAFileInEtcPkiThatAFlagNames() {
        var manifest =
                running(encrypted(PLAIN, "key1=a", "identity")).text("/etc/kubernetes/manifests/kube-apiserver.yaml");
        assertTrue(manifest.matches("(?s).*mountPath\\W+/etc/pki/own\\b[^/].*"), manifest);
    }

    private static List<String> copies(SimulatedHost host) {
        return host.below("/var/lib/kha").stream()
                .filter(path -> path.matches(".*/(originals|files-before).*"))
                .toList();
    }

    private void stumbling(Plan plan) {
        var over = new AtomicBoolean();
        Converged.stumblingEverywhere(kha, fleet, plan, _ -> !over.get());
        over.set(true);
    }

    @Test
    @TakesTurns
    void aFileThatWasThereComesBackAsItWas() {
        var host = running(PLAIN);
        var dropIn = "/etc/containerd/conf.d/own.toml";
        host.write(SSHD, "0640", "root:adm", "Port 22\n".getBytes(StandardCharsets.UTF_8));
        host.write(dropIn, "version = 2\n");
        var taken = with(with(PLAIN, SSHD, "Port 22\n"), dropIn, "version = 2\n");
        stumbling(kha.plan(taken));
        Converged.to(kha, with(with(PLAIN, SSHD, "Port 23\n"), dropIn, "version = 2\noom_score = -1\n"));

        assertEquals(List.of(), destroyed(PLAIN));
        assertTrue(kha.plan(PLAIN).diff().contains("restart-containerd"));
        stumbling(kha.plan(PLAIN));
        Converged.check(kha, PLAIN);
        assertEquals(
                List.of("Port 22\n", "0640", "root:adm", "version = 2\n"),
                List.of(host.text(SSHD), host.file(SSHD).mode(), host.file(SSHD).owner(), host.text(dropIn)));
        assertEquals(List.of(), copies(host));
    }

    @Test
    @TakesTurns
    void aResetGivesBackWhatWasThereAndNamesTheOtherFiles() {
        var host = running(PLAIN);
        var cloud = "/etc/kubernetes/cloud.conf";
        host.write(SSHD, "a\n");
        host.write(cloud, "a\n");
        Converged.to(kha, with(with(PLAIN, SSHD, "a\n"), cloud, "a\n"));
        var edited = with(with(with(PLAIN, SSHD, "b\n"), cloud, "a\n"), "/etc/own/made", "a\n");
        Converged.to(kha, edited);

        var reset = kha.planReset(edited);
        assertTrue(reset.destroys().getFirst().what().endsWith("the definition's /etc/own/made"), reset::diff);
        stumbling(reset);
        assertEquals(List.of("a\n", "a\n"), List.of(host.text(SSHD), host.text(cloud)));
        assertFalse(host.file("/etc/own/made").exists());
        assertEquals(List.of(), copies(host));
    }

    @Test
    void aLeavingHostGetsNoSecretBack_andHasNoDrift() {
        var paths = List.of("/etc/oidc/ca.crt", "/etc/kubernetes/enc/keys.yaml");
        var host = running(TWO);
        var taken = TWO;
        for (var path : paths) {
            host.write(path, "hidden\n");
            taken = taken.with(c -> c.system(
                    s -> s.file(path, ConfigFile.secret(Secret.of("hidden\n")).mode("0644"))));
        }
        Converged.to(kha, taken);

        var plan = kha.plan(taken.with(
                c -> c.masters(TWO.masters().get(1)).leaving(TWO.masters().subList(0, 1))));
        assertFalse(plan.summary().contains("differs from the definition"), plan::summary);
        paths.forEach(path -> assertFalse(plan.diff().contains("write " + path), plan::diff));
        kha.apply(confirmed(plan)).orThrow();
        assertEquals(List.of("hidden\n", ""), paths.stream().map(host::text).toList());
    }

    @Test
    void aRepositoryOfARunningHostComesBack_butNoEarlierOneOfTheDefinition() {
        var host = running(PLAIN);
        var folder = "/etc/apt/sources.list.d/";
        host.write(folder + "own.list", "# own\n");
        Function<String, Cluster> both = text ->
                PLAIN.with(c -> c.system(s -> s.repository("own.list", text).repository("made.list", text)));
        stumbling(kha.plan(both.apply("deb https://a.example.org x main\n")));
        var last = "deb https://b.example.org x main\n";
        assertEquals(List.of(), Converged.to(kha, both.apply(last)).destroys());
        assertEquals(List.of(), Converged.to(kha, PLAIN).destroys());
        assertEquals(
                List.of("# own\n", last), List.of(host.text(folder + "own.list"), host.text(folder + "made.list")));
        assertEquals(List.of(), copies(host));
    }

    @Test
    @TakesTurns
    void theMoveToContainerdLeavesACopyOfItsConfiguration() {
        var docker = PLAIN.with(c -> c.kubernetes("1.23.17").runtime(ContainerRuntime.docker()));
        var host = running(docker);
        var own = "disabled_plugins = [\"cri\"]\n";
        host.write("/etc/containerd/config.toml", own);
        stumbling(kha.plan(docker.with(c -> c.runtime(ContainerRuntime.containerd()))));
        assertEquals(own, host.text("/etc/containerd/config.toml.before-kha"));
    }

    private Cluster withFlanneld() {
        var cluster = PLAIN.with(c -> c.kubernetes("1.7.0")
                .etcd(Etcd.external())
                .programs(Built.PROGRAMS)
                .binaries(Binaries.units().plainHttp().flanneld("0.14.0").withoutDns()));
        fleet = SimulatedFleet.of(cluster.hosts());
        kha = Built.kha(fleet);
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dockersOwnFlagIsNotRepeatedInItsFile(boolean proxy) {
        var cluster = withFlanneld();
        var host = fleet.hosts().getFirst();
        host.write(
                "/etc/systemd/system/docker.service.d/own.conf",
                "[Service]\nExecStart=\nExecStart=/usr/sbin/dockerd --userland-proxy=" + proxy + "\n");
        Converged.to(kha, cluster);
        var text = host.text("/etc/docker/daemon.json");
        assertTrue(text.contains("bip") && !text.contains("userland-proxy"), text);
        assertEquals(proxy ? List.of(host.name()) : List.of(), withProxy(kha.plan(cluster)));
    }

    @Test
    void aPlanNamesTheNodesWhosePodsCannotReachThemselves_andRestartsNothing() {
        var cluster = withFlanneld();
        var host = fleet.hosts().getFirst();
        var path = "/etc/docker/daemon.json";
        assertEquals(List.of(), withProxy(kha.plan(cluster)));
        Converged.to(kha, cluster);
        var corrected = host.text(path);
        int executions = kha.plan(cluster).executions();
        host.write(path, corrected.replaceFirst("\"userland-proxy\": false", "\"debug\": false"));
        var plan = kha.plan(cluster).orThrow();
        assertEquals(List.of(host.name()), withProxy(plan));
        assertTrue(plan.isEmpty(), plan::summary);
        assertEquals(executions, plan.executions());
        host.write(path, corrected.replaceFirst("\"userland-proxy\": false", "\"userland-proxy\": \"false\""));
        assertEquals(List.of(host.name()), withProxy(kha.plan(cluster)), "the value is a string");
        host.write(path, corrected);
        host.sysctl("net.ipv4.conf.docker0.route_localnet", "0");
        assertEquals(List.of(host.name()), withProxy(kha.plan(cluster)), "Docker has not restarted");
        host.sysctl("net.ipv4.conf.docker0.route_localnet", "1");
        assertEquals(List.of(), withProxy(kha.plan(cluster)));
    }

    private static List<String> withProxy(Plan plan) {
        return plan.problems().stream()
                .filter(warning -> warning.what().contains("userland-proxy"))
                .map(warning -> warning.where())
                .toList();
    }

    @Test
    void aResetUndoesABridgeThatDockerHasNotStartedWith() {
        var cluster = withFlanneld();
        var host = fleet.hosts().getFirst();
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("restart Docker with a new bridge"),
                Fault.exit(1, "stopped here"));
        assertTrue(kha.apply(confirmed(kha.plan(cluster))).toString().contains("stopped here"));
        assertTrue(host.text("/etc/docker/daemon.json").contains("bip"));
        host.sysctl("net.ipv4.conf.docker0.route_localnet", "0");
        assertEquals(List.of(), withProxy(kha.plan(cluster)), "the next apply restarts Docker");
        kha.apply(kha.planReset(cluster)).orThrow();
        var text = host.text("/etc/docker/daemon.json");
        assertFalse(text.contains("bip") || text.contains("userland-proxy"), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"userland-proxy\": true"})
    void aResetGivesDockerItsOwnBridgeBack(String proxy) {
        var cluster = withFlanneld();
        var host = fleet.hosts().getFirst();
        var path = "/etc/docker/daemon.json";
        host.write(path, "{\"bip\": \"192.168.9.1/24\", \"mtu\": 1400" + proxy + "}");
        Converged.to(kha, cluster);
        assertFalse(host.text(path).contains("192.168.9.1"));
        assertTrue(host.text(path).contains("\"userland-proxy\": false"), host.text(path));
        var valid = host.text(path);
        host.write(path, valid + "}\n");
        var errors = kha.planReset(cluster).errors().toString();
        assertTrue(errors.contains(path + " is not valid JSON"), errors);
        host.write(path, valid);
        stumbling(kha.planReset(cluster));
        var text = host.text(path);
        assertTrue(
                text.contains("192.168.9.1/24") && text.contains("\"mtu\": 1400") && !text.contains("ip-masq"), text);
        assertEquals(
                !proxy.isEmpty(), text.contains(proxy.isEmpty() ? "userland-proxy" : "\"userland-proxy\": true"), text);
        assertEquals(List.of(path), host.below("/etc/docker"));
        assertEquals("192.168.9.1/24", host.text("/var/lib/docker/network/docker0"), "Docker has started with it");
    }

    @Test
    void aDroppedFileIsALoss_andIsRefusedWhileSomethingNamesIt() {
        var host = running(PLAIN);
        var path = "/etc/own/file";
        Converged.to(kha, with(PLAIN, path, "a\n"));
        assertEquals(List.of("file " + path), destroyed(PLAIN));

        refuses(flag(PLAIN, KUBELET, "resolv-conf", path), path + ", which kubelet's flag resolv-conf names");
        refuses(
                PLAIN.with(c -> c.kubeadm(k ->
                        k.kubelet(Map.of("authentication", Map.of("x509", Map.of("clientCAFile", path)))))),
                "kubelet's field authentication");
        Function<Kubeadm.Volume, Cluster> mounted =
                volume -> PLAIN.with(c -> c.kubeadm(k -> k.extraVolumes(APISERVER, List.of(volume))));
        refuses(mounted.apply(new Kubeadm.Volume(path, "/in/file", true)), "kube-apiserver's volume /in/file");
        var folder = mounted.apply(new Kubeadm.Volume("/etc/own", "/in", true));
        assertEquals(List.of("file " + path), destroyed(folder));
        refuses(flag(folder, APISERVER, "token-auth-file", "/in/file"), "kube-apiserver's flag token-auth-file");
        refuses(
                PLAIN.with(c -> c.system(s -> s.containerd(d -> d.runtimes(Map.of("own", path))))),
                "a runtime of system.containerd");

        var flags = "/var/lib/kubelet/kubeadm-flags.env";
        host.write(flags, "KUBELET_KUBEADM_ARGS=\"--resolv-conf=" + path + "\"\n");
        refuses(PLAIN, "the running kubelet");
    }

    @Test
    @TakesTurns
    void aFileOfTheControlPlaneReachesNoOtherMasterAfterAFailure() {
        var first = encrypted(TWO, "one=1");
        running(first);
        reachesOneMaster(
                encrypted(TWO, "one=1", "two=2"),
                op -> op instanceof Op.Exec exec && exec.argv().contains("set-control-plane"),
                () -> assertEquals(
                        keys("one=1"), fleet.hosts().getFirst().text("/var/lib/kha/settings/files-before" + KEYS)));
        assertEquals(List.of(), copies(fleet.hosts().getFirst()));
    }

    private void reachesOneMaster(Cluster next, Predicate<Op> restart, Runnable check) {
        var plan = kha.plan(next);
        assertEquals(List.of(), plan.destroys());
        var failures = new AtomicInteger();
        fleet.failAlways(
                point -> point.op() != null && restart.test(point.op()) && failures.getAndIncrement() == 0,
                Fault.exit(1, "bad file"));
        assertTrue(kha.apply(confirmed(plan)) instanceof Outcome.Failed);
        assertEquals(
                List.of(keys("one=1", "two=2"), keys("one=1")),
                fleet.hosts().stream().map(host -> host.text(KEYS)).toList());
        check.run();
        stumbling(Plan.read(next, plan.toJson()));
        Converged.check(kha, next);
    }

    @Test
    void theKeyThatEncryptsStays_andAnotherIsALoss() {
        running(encrypted(TWO, "one=1"));
        refuses(flag(TWO, APISERVER, FLAG, KEYS), KEYS + ", which kube-apiserver's flag " + FLAG);
        refuses(encrypted(TWO, "one=2"), "It encrypts with aescbc one for secrets");
        refuses(flag(encrypted(TWO, "one=1"), APISERVER, FLAG, "keys.yaml"), "It encrypts with aescbc one for secrets");

        Function<String, Cluster> ofKubeadm = text -> flag(
                TWO.with(c -> c.kubeadm(k -> k.file(APISERVER, "keys", ConfigFile.text(text)))),
                APISERVER,
                FLAG,
                Kubeadm.path(APISERVER, "keys"));
        refuses(ofKubeadm.apply(keys("two=2")), "It encrypts with aescbc one for secrets");
        Converged.to(kha, ofKubeadm.apply(keys("two=2", "one=1")));
        refuses(ofKubeadm.apply(keys("one=1")), "It encrypts with aescbc two for secrets");
        refuses(ofKubeadm.apply(keys("two=2", "one=1").replace("[secrets]", "[configmaps]")), "aescbc two for secrets");
        assertEquals(List.of("encryption-key aescbc one"), destroyed(ofKubeadm.apply(keys("two=2"))));
    }

    @Test
    void encryptionBeginsOnlyWithAWayToReadWhatIsStored() {
        running(PLAIN);
        refuses(encrypted(PLAIN, "one=1"), "It encrypts with identity for secrets");
        assertEquals(List.of(), destroyed(encrypted(PLAIN, "one=1", "identity")));
    }

    @Test
    @TakesTurns
    void aControlPlaneThatIsDownGetsItsFileAtOnce_alsoASecretOne() {
        Function<String, Cluster> secret = text -> flag(PLAIN, APISERVER, FLAG, KEYS)
                .with(c -> c.system(s -> s.file(KEYS, ConfigFile.secret(Secret.of(text)))));
        var host = running(PLAIN);
        Converged.to(kha, secret.apply(keys("one=1", "identity")));
        var next = secret.apply(keys("one=1", "two=2", "identity"));
        var plan = kha.plan(next);
        assertFalse((plan.diff() + plan.toJson()).contains("hidden-"));
        stumbling(plan);
        assertTrue(kha.plan(next).revision() > plan.revision(), "the change of the secret is in the history");

        host.write(KEYS, keys("one=9"));
        host.stop("kubelet.service");
        var mend = kha.plan(next);
        assertEquals(List.of(), mend.errors());
        assertTrue(mend.destroys().stream().anyMatch(loss -> loss.step().equals("host/files")), mend::diff);
    }

    @Test
    void aRunningKubeletKeepsItsFolders() {
        running(PLAIN);
        keepsFolders(PLAIN);
        var reset = kha.planReset(flag(PLAIN, KUBELET, "root-dir", "/data/kubelet"));
        assertTrue(reset.problems().toString().contains("does not empty the kubelet's root-dir"), reset::diff);
    }

    private void keepsFolders(Cluster cluster) {
        refuses(flag(cluster, KUBELET, "root-dir", "/data/kubelet"), "--root-dir=/var/lib/kubelet");
        refuses(flag(cluster, KUBELET, "cert-dir", "/data/pki"), "--cert-dir=/var/lib/kubelet/pki");
        assertEquals(List.of(), destroyed(flag(cluster, KUBELET, "root-dir", "/var/lib/kubelet/")));
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void fromBinariesTheSameHolds_andTheFilesOfPackagesComeBack() {
        var units =
                TWO.with(c -> c.binaries(Binaries.units()).etcd(Etcd.external()).programs(Built.PROGRAMS));
        var repository = "/etc/apt/sources.list.d/own.list";
        var dropIn = "/etc/systemd/system/kubelet.service.d/10-kubeadm.conf";
        var first = encrypted(units, "one=1")
                .with(c -> c.system(s -> s.repository("own.list", "deb https://mirror.example.org x main")));
        fleet = SimulatedFleet.of(first.hosts());
        kha = Built.kha(fleet);
        var host = fleet.hosts().getFirst();
        host.write(repository, "# own\n");
        host.write(dropIn, "# own\n");
        Converged.to(kha, first);
        assertTrue(host.text(repository).contains("mirror"));

        keepsFolders(first);
        refuses(encrypted(units, "one=2"), "It encrypts with aescbc one");
        refuses(units, "would no longer read that file");
        reachesOneMaster(
                encrypted(units, "one=1", "two=2"),
                new Op.Unit("kube-apiserver.service", Op.Unit.Action.RESTART)::equals,
                () -> {});
        assertEquals("# own\n", host.text(repository));
        assertEquals(List.of("encryption-key aescbc two"), destroyed(encrypted(units, "one=1")));
        kha.apply(kha.planReset(units)).orThrow();
        assertEquals("# own\n", host.text(dropIn));
    }

    @Test
    void aLowerKeepNamesTheSnapshotsThatGo() {
        running(PLAIN);
        Function<Integer, Cluster> keeping = keep -> PLAIN.with(c -> c.maintenance(
                m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(1)).keep(keep))));
        Converged.to(kha, keeping.apply(30));
        for (int i = 0; i < 3; i++) {
            fleet.advance(Duration.ofHours(1));
        }
        var before = kha.snapshots(PLAIN).size();
        assertEquals(4, before);
        assertEquals(List.of(), destroyed(keeping.apply(5)));
        var plan = Converged.to(kha, keeping.apply(2));
        assertTrue(plan.destroys().toString().contains("deletes the oldest 3 of the 4"), plan::diff);
        assertEquals(2, kha.snapshots(PLAIN).size());
    }
}
