package io.kha.project;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Drill;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.HttpProxy;
import io.kha.Kha;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.SnapshotTimer;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.lab.UpgradeTest;
import io.kha.testing.Executed;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The steps and the written files of every layout and operation, on simulated hosts. To save time, a plan is applied only if a later one
 * needs its result.
 */
final class SampleOperations {
    private static final Host MASTER = Host.of("master", "10.0.0.11");
    private static final Host WORKER = Host.of("worker", "10.0.0.21");
    private static final Host SPARE = Host.of("spare", "10.0.0.22");
    private static final Secret PASSWORD = Secret.of("the-password");
    private static final String KEY =
            "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmQEN\n-----END PGP PUBLIC KEY BLOCK-----\n";
    private static final String PROGRAMS =
            "kubeadm kubelet kubectl kube-apiserver kube-controller-manager kube-scheduler kube-proxy"
                    + " flanneld etcd etcdctl etcdutl cni/bridge cni/host-local cni/loopback cni/portmap";

    /** Stands for the step that writes a drill's files. */
    static final String DRILL = "the drill";

    /** The titles of the steps, by id. */
    final Map<String, String> steps = new TreeMap<>();

    /** The paths of the written files, each with the steps that write it. */
    final Map<String, Set<String>> files = new TreeMap<>();

    /** Those of the files that a reset leaves on a host which has them all. */
    final Set<String> afterReset = new TreeSet<>();

    private final Path folder;
    private final Cluster packaged;

    private SampleOperations(Path folder) throws IOException {
        this.folder = folder;
        Files.createDirectory(folder.resolve("cni"));
        for (var program : PROGRAMS.split(" ")) {
            Files.writeString(folder.resolve(program), "#!/bin/sh\n# " + program + "\n");
        }
        var key = Files.writeString(folder.resolve("kubernetes.asc"), KEY);
        packaged = Cluster.of(
                "sample",
                c -> c.kubernetes("1.36.2")
                        .pki(p -> p.leafValidity(Duration.ofDays(365)))
                        .masters(MASTER)
                        .workers(WORKER)
                        .etcd(Etcd.external().programs(folder))
                        .endpoint(Endpoint.vip("10.0.0.10"))
                        .network(Cni.bridge("10.244.0.0/16").mtu(1400))
                        .programs(Programs.apt(
                                a -> a.uri("https://packages.example.org/k8s").key(key))));
    }

    /** Plans all operations. Programs and a backup are written into the folder. */
    static SampleOperations in(Path folder) throws IOException {
        var sample = new SampleOperations(folder);
        sample.newClusters();
        sample.runningCluster();
        sample.changedNetwork();
        sample.drill();
        sample.adopted();
        sample.reset();
        return sample;
    }

    private void newClusters() {
        var restricted = packaged.with(c -> c.system(s -> s.proxy(HttpProxy.at("http://proxy.example.org:3128")
                        .user("kha")
                        .password(PASSWORD)))
                .images(i -> i.mirror("docker.io", "https://mirror.example.org")
                        .login("registry.example.org", "kha", PASSWORD)));
        planOn(restricted.with(c -> c.kubeadm(k -> k.kubectlUsers("root"))), SampleOperations::setUpByOthers);
        planOn(packaged.with(c -> c.system(s -> s.selinuxPermissive())), SampleOperations::rocky);
        planOn(
                restricted.with(c -> c.kubernetes("1.20.2")
                        .runtime(ContainerRuntime.docker())
                        .etcd(Etcd.external())),
                _ -> {});
        planOn(packaged.with(c -> c.etcd(Etcd.stacked())), _ -> {});
        planOn(
                packaged.with(c -> c.system(s -> s.packages("open-iscsi")
                        .services("iscsid")
                        .modules("iscsi_tcp")
                        .sysctl(Map.of("vm.swappiness", "1"))
                        .ports("443/tcp"))),
                host -> host.write("/etc/ufw/ufw.conf", "ENABLED=yes\n"));
        planOn(packaged.with(c -> c.endpoint(Endpoint.nodeProxy())), _ -> {});
        planOn(
                packaged.with(c -> c.etcd(Etcd.existing(e -> e.endpoints("https://10.0.0.31:2379")))
                        .masters(MASTER, SPARE)),
                host -> Stream.of("ca.crt", "client.crt", "client.key")
                        .filter(_ -> host.name().equals(SPARE.name()))
                        .forEach(file -> host.write("/etc/kubernetes/pki/existing-etcd/" + file, file)));
        planOn(
                packaged.with(c -> c.kubernetes("1.22.17")
                        .runtime(ContainerRuntime.containerd())
                        .system(s -> s.update())),
                _ -> {});
        planOn(
                packaged.with(c -> c.programs(Programs.folder(folder)).binaries(Binaries.units())),
                host -> host.write("/etc/systemd/system/kubelet.service.d/10-kubeadm.conf", "[Service]\n"));
        planOn(
                packaged.with(c -> c.system(s -> s.proxy(HttpProxy.at("http://proxy.example.org:3128")))
                        .kubeadm(k -> k.apiserverProxy(true))),
                _ -> {});
        for (var version : List.of("1.7.0", "1.36.2")) {
            planOn(
                    packaged.with(c -> c.kubernetes(version)
                            .programs(Programs.folder(folder))
                            .etcd(Etcd.external())),
                    _ -> {});
        }
        planOn(
                packaged.with(c -> c.kubernetes("1.7.0")
                        .programs(Programs.folder(folder))
                        .etcd(Etcd.external())
                        .network(Cni.flannel("10.244.0.0/16"))
                        .binaries(Binaries.units().environmentFiles().flanneld("0.14.0"))),
                _ -> {});
    }

    private static void rocky(SimulatedHost host) {
        host.write("/etc/os-release", "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=\"9.6\"\n");
        host.write("/sys/fs/selinux/enforce", "1");
        host.write("/etc/selinux/config", "SELINUX=enforcing\n");
        host.write("/usr/lib/systemd/system/NetworkManager.service", "[Service]\nExecStart=/usr/bin/true\n");
        host.start("NetworkManager.service");
    }

    private static void setUpByOthers(SimulatedHost host) {
        host.write("/etc/fstab", "/swap none swap sw 0 0\n");
        host.write("/proc/swaps", "Filename Type Size Used Priority\n/swap file 1024 0 -2\n/other file 1024 0 -3\n");
        host.write("/etc/sysctl.d/99-hardening.conf", "net.ipv4.ip_forward = 0\n");
        host.write("/etc/hosts", "# manage_etc_hosts\n");
        host.write("/etc/cloud/templates/hosts.debian.tmpl", "127.0.0.1 localhost\n");
    }

    private void runningCluster() {
        var fleet = fleet();
        try (var kha = over(fleet)) {
            apply(kha, kha.plan(packaged));
            var instanceConfig = "/var/lib/kubelet/instance-config.yaml";
            var socket = fleet.host(WORKER.name()).text(instanceConfig);
            fleet.host(WORKER.name()).delete(instanceConfig);
            add(kha.plan(packaged));
            fleet.host(WORKER.name()).write(instanceConfig, socket);
            add(kha.plan(packaged.with(c -> c.kubernetes("1.37.0").kubeadm(k -> k.timeout(Duration.ofMinutes(15))))));
            fleet.host(WORKER.name()).write("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=--max-pods=50\n");
            add(kha.plan(packaged.with(c -> c.kubernetes("1.37.0").programs(Programs.folder(folder)))));
            add(kha.plan(packaged.with(c -> c.maintenance(m -> m.hostUpdate("first")))));
            fleet.host(WORKER.name()).write("/usr/bin/containerd", "containerd 1.5.13");
            add(kha.plan(packaged.with(c -> c.workers(WORKER, SPARE).downloads(d -> d))));
            fleet.host(WORKER.name()).write("/usr/bin/containerd", "containerd 2.1.9");
            add(kha.plan(packaged.with(c -> c.endpoint(Endpoint.vip("10.0.0.9")))));
            add(kha.plan(packaged.with(c -> c.workers(SPARE).leaving(List.of(WORKER)))));
            add(kha.plan(packaged.with(c -> c.kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "="))
                    .patches(Map.of("kube-scheduler.yaml", "{spec: {priority: 1}}"))
                    .auditPolicy("{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}")))));
            add(kha.plan(packaged.with(c -> c.pools(Pool.named("gpu")
                    .hosts(List.of(SPARE))
                    .taints("gpu:NoSchedule")
                    .kubelet(Map.of("maxPods", 30))))));
            add(kha.plan(packaged.with(
                    c -> c.kubeadm(k -> k.kubelet(Map.of("cpuManagerPolicy", "static", "reservedSystemCPUs", "0"))))));
            add(kha.plan(packaged.with(c -> c.pki(p -> p.kubeletServingCertificates(true)))));
            add(kha.plan(packaged.with(c ->
                    c.system(s -> s.containerd(d -> d.runtimes(Map.of("crun", "/usr/bin/crun")))))));
            add(kha.plan(packaged.with(c -> c.hardening(Hardening.cis()))));
            add(kha.planHostReset(packaged, WORKER.name()));
            add(kha.plan(packaged.with(c -> c.addons(Addons.of(
                            Chart.of("shop", "https://example.org", "shop", "1.0.0")
                                    .login("kha", Secret.of("swordfish"))
                                    .namespace("shop")
                                    .podSecurity("baseline"),
                            Manifests.of("web", UpgradeTest.APPLICATION))
                    .helm(folder.resolve("kubectl"))))));
            var chart = Chart.of("shop", "oci://example.org", "shop", "1.0.0");
            var helm = Addons.none().helm(folder.resolve("kubectl"));
            apply(kha, kha.plan(packaged.with(c -> c.addons(helm.add(List.of(chart))))));
            add(kha.plan(packaged.with(c -> c.addons(helm.add(List.of(chart.values("a: b")))))));
            changedByHand(kha, fleet, packaged, helm);
            apply(kha, kha.plan(packaged));
            add(kha.planReset(packaged));
            restore(kha, fleet, packaged);
            var timed = packaged.with(c -> c.maintenance(m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(1)))));
            apply(kha, kha.plan(timed));
            rotate(kha, timed);
            fleet.host(MASTER.name()).write("/usr/local/bin/etcd", "an earlier etcd");
            fleet.host(MASTER.name())
                    .write(
                            "/etc/systemd/system/kha-etcd.service",
                            fleet.host(MASTER.name()).text("/etc/systemd/system/kha-etcd.service") + "# earlier\n");
            add(kha.plan(packaged));
            fleet.hosts().forEach(fleet::crash);
            fleet.advance(Duration.ofDays(400));
            fleet.hosts().forEach(fleet::boot);
            add(kha.plan(packaged));
        }
    }

    private void restore(Kha kha, SimulatedFleet fleet, Cluster cluster) {
        var backup = Backup.at(folder.resolve("sample.backup"));
        kha.backup(cluster, backup);
        try (var onBareHosts = over(fleet())) {
            add(onBareHosts.planRestore(cluster, backup));
        }
        fleet.failAt(
                point -> point.op() instanceof Op.Exec exec && exec.argv().contains("restore-swap"),
                Fault.exit(1, "interrupted"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(add(kha.planRestore(cluster, backup)))));
        add(kha.planUndoRestore(cluster));
        apply(kha, kha.planRestore(cluster, backup));
        add(kha.planUndoRestore(cluster));
        var master = fleet.host(MASTER.name());
        master.write("/var/lib/kha/unfinished-control-plane", "");
        add(kha.planRestore(cluster, backup));
        master.delete("/var/lib/kha/unfinished-control-plane");
    }

    private void rotate(Kha kha, Cluster cluster) {
        for (var stage : Rotation.values()) {
            apply(kha, kha.planRotation(cluster, stage, Rotation.Key.values()));
        }
    }

    /** A drill has no plan, so its files are taken from what the hosts are asked to do. */
    private void drill() {
        var cluster = packaged.with(c -> c.masters(MASTER, SPARE)
                .workers(List.of())
                .etcd(Etcd.external().members(MASTER).programs(folder)));
        var fleet = fleet();
        try (var kha = over(fleet)) {
            apply(kha, kha.plan(cluster));
            fleet.forget();
            kha.run(kha.drill(cluster, o -> o.parts(Drill.KEEPALIVED))).orThrow();
        }
        fleet.log().stream()
                .map(Executed::what)
                .filter(what -> what.startsWith("write "))
                .forEach(what -> written(what.split(" ", -1)[1], DRILL));
    }

    /** Only hosts that others have set up get these, and the sample has none. */
    private void adopted() {
        written("/etc/dnf/dnf.conf", StepId.KUBERNETES_PACKAGES.id());
        written("/etc/yum.conf", StepId.KUBERNETES_PACKAGES.id());
        written(Names.INSTALLERS_DROP_IN, StepId.KUBERNETES_FILES.id());
        written("/etc/kubernetes/kha-proxy", StepId.KUBEADM_JOIN.id());
    }

    private void reset() {
        var fleet = fleet();
        var host = fleet.host(MASTER.name());
        try (var kha = over(fleet)) {
            kha.apply(kha.plan(packaged)).orThrow();
            files.keySet().stream()
                    .filter(path -> !path.startsWith("/var/lib/kha/")
                            && !host.file(path).exists())
                    .forEach(path -> host.write(path, ""));
            kha.apply(confirmed(kha.planReset(packaged))).orThrow();
        }
        files.keySet().stream().filter(path -> host.file(path).exists()).forEach(afterReset::add);
    }

    private void written(String path, String step) {
        files.computeIfAbsent(path, _ -> new TreeSet<>()).add(step);
    }

    private static SimulatedFleet fleet() {
        return SimulatedFleet.of(List.of(MASTER, WORKER, SPARE));
    }

    private static Kha over(SimulatedFleet fleet) {
        return Kha.over(fleet, o -> o.executor(Runnable::run));
    }

    private void planOn(Cluster cluster, Consumer<SimulatedHost> prepare) {
        var fleet = fleet();
        fleet.hosts().forEach(prepare);
        try (var kha = over(fleet)) {
            add(kha.plan(cluster));
        }
    }

    private void apply(Kha kha, Plan plan) {
        kha.apply(confirmed(add(plan))).orThrow();
    }

    private Plan add(Plan plan) {
        assertEquals(List.of(), plan.errors());
        for (var step : plan.steps()) {
            steps.put(step.id(), step.title());
            step.ops().stream()
                    .filter(op -> op.kind().equals("write"))
                    .forEach(op -> written(op.with().get("path"), step.id()));
        }
        return plan;
    }

    private void changedNetwork() {
        IntFunction<String> network = mtu -> """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {mtu: "%d", pods: "{podSubnet}"}}
                ---
                {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: canal}, spec: {template: {spec: {tolerations: [{operator: Exists}],
                  containers: [{name: agent, image: agent, envFrom: [{configMapRef: {name: settings}}]}]}}}}
                """.formatted(mtu);
        IntFunction<Cluster> withMtu =
                mtu -> packaged.with(c -> c.network(Cni.manifest("10.244.0.0/16", network.apply(mtu))));
        try (var kha = Kha.over(SimulatedFleet.of(packaged))) {
            apply(kha, kha.plan(withMtu.apply(1400)));
            add(kha.plan(withMtu.apply(1300)));
        }
    }

    private void changedByHand(Kha kha, SimulatedFleet fleet, Cluster cluster, Addons helm) {
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {a: b}}";
        var chart = folder.resolve("chart");
        try {
            Files.createDirectories(chart.resolve("templates"));
            Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: own, version: 1.0.0}");
            Files.writeString(
                    chart.resolve("templates/map.yaml"), map.formatted("own") + "\n---\n" + map.formatted("gone"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<Addon> addons = List.of(Chart.of("own", chart), Manifests.of("plain", map.formatted("plain")));
        apply(kha, kha.plan(cluster.with(c -> c.addons(helm.add(addons)))));
        for (var name : List.of("own", "plain")) {
            var path = "/api/v1/namespaces/default/configmaps/" + name + "?fieldManager=kubectl-edit";
            fleet.ask("PATCH", path, "application/merge-patch+json", "{data: {a: c}}");
        }
        fleet.ask("DELETE", "/api/v1/namespaces/default/configmaps/gone", "", "");
        var issuer =
                Manifests.of("issuer", "{apiVersion: certs.example/v1, kind: ClusterIssuer, metadata: {name: own}}");
        add(kha.plan(cluster.with(c -> c.addons(helm.add(Lists.with(addons, issuer))))));
    }
}
