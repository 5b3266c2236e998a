package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Somebody deletes, moves, copies or edits the files of running nodes. */
class LostFilesTest {
    private static final String K8S = "/etc/kubernetes/";
    private static final String ETCD = K8S + "manifests/etcd.yaml";
    private static final String APISERVER = K8S + "manifests/kube-apiserver.yaml";
    private static final String SCHEDULER = K8S + "manifests/kube-scheduler.yaml";
    private static final String TOML = "/etc/containerd/config.toml";
    private static final String INSTANCE = "/var/lib/kubelet/instance-config.yaml";
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> InitLayout.set(c.kubernetes("1.34.3")
                    .masters(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), Host.of("m3", "10.0.0.3"))
                    .workers(Host.of("w1", "10.0.0.11"))));
    private static final Cluster UPGRADED = CLUSTER.with(c -> c.kubernetes("1.35.0"));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER);
    private final Kha kha = Built.kha(fleet);
    private final SimulatedHost master = fleet.host("m2");
    private final SimulatedHost worker = fleet.host("w1");

    @AfterEach
    void close() {
        kha.close();
    }

    private List<Diagnostic> drift(Cluster cluster) {
        return kha.verify(cluster).findings().stream()
                .filter(it -> it.check().matches("node/drift|pki/keys"))
                .toList();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), () -> word + " is not in " + said));
    }

    @ParameterizedTest
    @CsvSource({
        "m2, manifests/etcd.yaml manifests/kube-apiserver.yaml admin.conf scheduler.conf pki/apiserver.key pki/etcd/peer.crt pki/ca.key",
        "m2, pki/sa.pub pki/etcd/healthcheck-client.key",
        "w1, pki/ca.crt /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/pki/kubelet-client-current.pem",
        "w1, kubelet.conf " + TOML + " " + INSTANCE
    })
    @TakesTurns
    void oneApplyWritesThemAgain(String host, String names) {
        var paths = Stream.of(names.split(" "))
                .map(name -> name.startsWith("/") ? name : K8S + name)
                .toArray(String[]::new);
        var toml = fleet.host(host).text(TOML);
        Stream.of(paths).forEach(fleet.host(host)::delete);
        says(drift(CLUSTER), paths);
        var plan = Converged.to(kha, CLUSTER);
        assertEquals(List.of(), plan.destroys());
        assertFalse(plan.diff().contains("kubeadm join"));
        says(plan.summary(), "restarts");
        assertEquals(toml, fleet.host(host).text(TOML));
    }

    @Test
    @TakesTurns
    void aRepairBesideAnUpgradeKeepsTheRunningVersion() {
        master.delete(SCHEDULER);
        master.delete(K8S + "kubelet.conf");
        says(kha.plan(verbose(Kubeadm.Component.SCHEDULER)).errors(), "the definition changes its settings");
        says(kha.plan(UPGRADED).errors(), "first apply the definition with the version that is running");
        Converged.to(kha, CLUSTER);
        master.delete(SCHEDULER);
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("kubeadm upgrade"),
                Fault.exit(1, "stopped"));
        says(kha.apply(confirmed(kha.plan(UPGRADED))), "stopped");
        says(master.text(SCHEDULER), "v1.34.3");
    }

    @Test
    @TakesTurns
    void etcdGetsItsManifestDuringAnUpgradeOfItsMinorVersion() {
        var hosts = Built.fleet(CLUSTER.with(c -> c.kubernetes("1.33.5")));
        hosts.failAt(
                point -> point.op() != null && point.op().describe().contains("kubeadm upgrade node"),
                Fault.exit(1, "stopped"));
        try (var other = Built.kha(hosts)) {
            says(other.apply(confirmed(other.plan(CLUSTER))), "stopped");
            var first = hosts.host("m1");
            var text = first.text(ETCD) + "      image: registry.k8s.io/etcd:";
            Stream.of("m2", "m3").forEach(it -> hosts.host(it).delete(ETCD));
            first.write(ETCD, text + "3.7.0-0\n");
            says(other.plan(CLUSTER).errors(), "which another member does not run");
            first.write(ETCD, text + "3.6.5-0\n");
            Converged.to(other, CLUSTER);
        }
    }

    @Test
    void aManifestThatWasMovedAwayStaysAway() {
        master.write("/root/kube-scheduler.yaml", master.text(SCHEDULER));
        master.delete(SCHEDULER);
        says(kha.plan(CLUSTER).errors(), "mv /root/kube-scheduler.yaml " + SCHEDULER);
    }

    @Test
    void aManifestThatIsNoYamlIsTheCause() {
        master.write(SCHEDULER, master.text(SCHEDULER) + "\t- [\n");
        says(kha.verify(CLUSTER), "cause: m2: " + SCHEDULER + " is not a valid");
        says(kha.plan(CLUSTER).problems(), SCHEDULER + " is not a valid");
    }

    @Test
    void aRestoreRefusesInvalidFiles_andWritesThemOnceTheyAreDeleted(@TempDir Path directory) {
        var backup = Backup.at(directory.resolve("backup"));
        kha.backup(CLUSTER, backup);
        master.write(APISERVER, master.text(APISERVER) + "\t- [\n");
        worker.write(HandEdit.CONFIG, worker.text(HandEdit.CONFIG) + "\t- [\n");
        var errors = kha.planRestore(CLUSTER, backup).errors();
        says(errors, APISERVER + " is not a valid", "config.yaml is not valid", "delete the file and plan again");
        master.delete(APISERVER);
        worker.delete(HandEdit.CONFIG);
        kha.apply(kha.planRestore(CLUSTER, backup)).orThrow();
        assertTrue(kha.verify(CLUSTER).healthy());
    }

    @Test
    void aKubeletIsNotRestartedWithAnInvalidConfiguration() {
        worker.write(HandEdit.CONFIG, worker.text(HandEdit.CONFIG) + "\t- [\n");
        var changed = verbose(Kubeadm.Component.KUBELET);
        says(kha.plan(changed).errors(), "config.yaml is not valid YAML", "delete the file");
        assertEquals(List.of(), kha.plan(verbose(Kubeadm.Component.SCHEDULER)).errors());
        worker.delete(HandEdit.CONFIG);
        Converged.to(kha, changed);
    }

    @Test
    void aNodeKeepsItsSubnetWithoutTheBridgesFile() {
        var spare = Host.of("w0", "10.0.0.10");
        var one = CLUSTER.with(c -> c.masters(CLUSTER.host("m1")).network(Cni.bridge("10.244.0.0/16")));
        var hosts = Built.fleet(one.with(c -> c.workers(spare, CLUSTER.host("w1"))));
        var path = "/etc/cni/net.d/10-kha.conflist";
        var text = hosts.host("w1").text(path);
        try (var other = Built.kha(hosts)) {
            other.apply(confirmed(other.plan(one.with(c -> c.leaving(List.of(spare))))))
                    .orThrow();
            hosts.host("w1").delete(path);
            Converged.to(other, one);
        }
        assertEquals(text, hosts.host("w1").text(path));
    }

    @Test
    void withoutAFounderARepairLeavesOtherKubeletsAlone() {
        Built.withoutInitCopies(fleet);
        fleet.host("m1").delete(K8S + "kha-init.yaml");
        master.delete("/var/lib/kubelet/config.yaml");
        Converged.to(kha, CLUSTER);
    }

    @Test
    void etcdGetsNoManifestWithoutItsData() {
        master.delete(ETCD);
        master.delete("/var/lib/etcd/member");
        says(kha.plan(CLUSTER).errors(), "no etcd data");
    }

    @Test
    void aCopyOfAManifestRefusesOnlyChangesOfItsPod() {
        master.write(
                APISERVER + ".bak",
                master.text(APISERVER).replaceFirst("( +- )kube-apiserver\n", "$0$1--event-ttl=7h\n"));
        says(drift(CLUSTER), APISERVER + ".bak also defines", "the running kube-apiserver differs in --event-ttl");
        says(kha.plan(UPGRADED).errors(), APISERVER + ".bak");
        says(kha.plan(verbose(Kubeadm.Component.APISERVER)).errors(), APISERVER + ".bak");
        assertEquals(List.of(), kha.plan(verbose(Kubeadm.Component.SCHEDULER)).errors());
    }

    private static Cluster verbose(Kubeadm.Component program) {
        return CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(program, Map.of("v", "2"))));
    }

    @Test
    void containerdsFileIsNamedWithItsLine() {
        worker.write(TOML, worker.text(TOML).replaceFirst("version = .\n", "$0oom_score = -999\n"));
        says(drift(CLUSTER), TOML + " was edited in line 3");
        worker.write("/sys/fs/cgroup/kubepods.slice/cgroup.procs", "");
        worker.write(TOML, "version = 3\nSystemdCgroup = false\n");
        says(drift(CLUSTER), "lacks SystemdCgroup = true");
        worker.write(TOML, "# of a package\ndisabled_plugins = [\"cri\"]\n");
        says(drift(CLUSTER), TOML + ", line 2");
        says(kha.plan(UPGRADED).problems(), TOML + ", line 2");
    }

    @Test
    void editsOfOwnFilesAreNamed_andPendingWorkIsNoDrift() {
        assertEquals(
                List.of(), drift(CLUSTER.with(c -> c.masters(CLUSTER.masters().subList(0, 1)))));
        var paths = new String[] {"/etc/kha/nginx.conf", "/etc/systemd/system/kubelet.service"};
        Stream.of(paths).forEach(path -> worker.write(path, "# mine\n" + worker.text(path)));
        says(drift(CLUSTER), paths);
        says(kha.plan(UPGRADED).problems(), paths);
        says(Converged.to(kha, CLUSTER).problems(), "line 1", "overwrites");
    }

    @Test
    void foreignServersAndCertificatesAreNamed() {
        var paths = new String[] {K8S + "scheduler.conf", K8S + "pki/front-proxy-client.crt"};
        master.write(paths[0], master.text(paths[0]).replaceFirst("server: .*", "server: https://elsewhere:6443"));
        master.write(paths[1], master.text(K8S + "pki/apiserver.crt"));
        says(drift(CLUSTER), paths);
        Stream.of(paths).forEach(master::delete);
        Converged.to(kha, CLUSTER);
    }
}
