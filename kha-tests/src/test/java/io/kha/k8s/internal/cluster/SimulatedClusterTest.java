package io.kha.k8s.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.Release;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Batch;
import io.kha.transport.Op;
import io.kha.transport.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The steps and checks in the whole: found by the service loader, planned on bare hosts, applied, verified. */
class SimulatedClusterTest {
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                    .workers(Host.of("w1", "10.0.0.11"))
                    .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(io.kha.Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    @Test
    void aNodeWhoseHostIsGoneIsNotWaitedForToTheEnd() {
        var fleet = SimulatedFleet.of(cluster);
        var worker = fleet.host("w1");
        fleet.failAt(
                point -> {
                    if (point.is(Op.AwaitCondition.class)) {
                        fleet.crash(worker);
                    }
                    return false;
                },
                Fault.exit(1, "never"));
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            var plan = kha.plan(cluster);
            var begun = fleet.clock().instant();
            var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(plan));
            assertTrue(
                    failed.failure().output().endsWith("kha stopped waiting: w1 no longer answers"), failed::toString);
            assertTrue(Duration.between(begun, fleet.clock().instant()).toMinutes() < 5, failed::toString);
        }
    }

    @Test
    void aBareFleetBecomesAClusterThatVerifies() {
        try (var kha = Kha.over(SimulatedFleet.of(cluster), o -> o.executor(Runnable::run))) {
            var plan = kha.plan(cluster);
            var diff = plan.diff();
            assertTrue(diff.contains("point kube-proxy at https://10.0.0.80:8443 if needed"), diff);
            assertTrue(diff.contains("apply DaemonSet kube-flannel/kube-flannel-ds"), diff);
            assertTrue(diff.contains("wait until 4 nodes are Ready"), diff);
            kha.apply(plan).orThrow();
            assertEquals(List.of(), kha.verify(cluster).findings());
            assertEquals(0, kha.plan(cluster).changes());
        }
    }

    @Test
    void aManifestIsThePodsNetwork() {
        var calico = """
                apiVersion: crd.projectcalico.org/v1
                kind: IPPool
                metadata: {name: other}
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: ippools.crd.projectcalico.org}
                spec: {group: crd.projectcalico.org, scope: Cluster, names: {kind: IPPool, plural: ippools}}
                ---
                apiVersion: batch/v1
                kind: Job
                metadata: {name: certificates, namespace: kube-system}
                spec: {ttlSecondsAfterFinished: 60}
                ---
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: calico-node, namespace: kube-system}
                spec:
                  template:
                    spec:
                      containers:
                        - name: calico-node
                          env:
                            # - name: CALICO_IPV4POOL_CIDR
                            #   value: "192.168.0.0/16"
                            - name: CALICO_DISABLE_FILE_LOGGING
                              value: "true"
                """;
        var with = cluster.with(c -> c.network(Cni.manifest("10.244.0.0/16", calico)));
        var fleet = SimulatedFleet.of(with);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            var plan = kha.plan(with);
            assertEquals(List.of(), plan.problems());
            var step = plan.steps().stream()
                    .filter(s -> s.id().equals("network/manifest"))
                    .findFirst()
                    .orElseThrow();
            assertEquals(
                    List.of(
                            "apply CustomResourceDefinition ippools.crd.projectcalico.org",
                            "wait until the API knows the new kinds",
                            "apply IPPool other",
                            "apply Job kube-system/certificates",
                            "record the runs of the Job kube-system/certificates",
                            "apply DaemonSet kube-system/calico-node"),
                    step.ops().stream().map(op -> op.what()).toList());
            assertTrue(step.reason().startsWith("the given manifest (sha256 "), step::reason);
            kha.apply(plan).orThrow();
            fleet.ask("DELETE", "/apis/batch/v1/namespaces/kube-system/jobs/certificates", "", "");
            assertTrue(kha.plan(with).isEmpty());
            assertEquals(List.of(), kha.verify(with).findings());
            var path = "/apis/apps/v1/namespaces/kube-system/daemonsets/calico-node";
            var env = Doc.parse(fleet.ask("GET", path, "", "").body())
                    .at("spec", "template", "spec", "containers")
                    .items()
                    .getFirst()
                    .at("env")
                    .items();
            assertEquals("10.244.0.0/16", env.getFirst().text("value"));

            var job =
                    "---\n{apiVersion: batch/v1, kind: Job, metadata: {name: new}, spec: {ttlSecondsAfterFinished: 1}}\n";
            var more = cluster.with(c -> c.network(Cni.manifest("10.244.0.0/16", calico + job)));
            kha.apply(kha.plan(more)).orThrow();
            assertEquals(
                    200,
                    fleet.ask("DELETE", "/apis/batch/v1/namespaces/default/jobs/new", "", "")
                            .status());
            assertTrue(kha.plan(more).isUpToDate());

            var secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {key: short}}\n";
            var hidden = kha.plan(cluster.with(c -> c.network(Cni.manifest("10.244.0.0/16", calico + secret))));
            assertTrue(hidden.diff().contains("the given manifest: Secret"), hidden::diff);
        }
    }

    /** The reset that a plan advises for a change of role, done as advised on a master with its member of etcd. */
    @Test
    void theAdvisedResetKeepsTheMemberOfEtcd() throws InterruptedException {
        var fleet = SimulatedFleet.of(cluster);
        var master = cluster.masters().get(1);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            var advised = Release.of(cluster).reset();
            var reset = new Op.Exec(List.of(advised.split(" ")), null, null, Duration.ofMinutes(1), Map.of());
            try (var connection = fleet.connect(master);
                    var lease = connection.lease("operator", true)) {
                connection.execute(new Batch(List.of(reset), List.of(), lease.epoch()), Watch.NONE);
            }
            assertTrue(fleet.host(master.name()).file("/var/lib/etcd/member").exists());
            kha.apply(kha.plan(cluster)).orThrow();
            assertEquals(List.of(), kha.verify(cluster).findings());
        }
    }

    @Test
    void aWorkerIsMendedWhileAllMastersAreAbsent() {
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            var masters =
                    cluster.masters().stream().map(m -> fleet.host(m.name())).toList();
            masters.forEach(fleet::crash);
            fleet.host("w1").write("/etc/sysctl.d/90-kha.conf", "net.ipv4.ip_forward = 0\n");
            var names = masters.stream().map(m -> m.name()).toArray(String[]::new);
            var plan = kha.plan(cluster, Absent.hosts(names));
            assertEquals(1, plan.changes(), plan::diff);
            kha.apply(plan).orThrow();
            assertTrue(kha.plan(cluster, Absent.hosts(names)).isEmpty());
        }
    }

    /** Its node stays, and its kube-proxy's pod with it: DaemonSets' pods tolerate that a node is dead. */
    @Test
    void aDeadWorkerThatWasTakenOutIsNotWaitedFor() {
        var next = cluster.with(c -> c.workers(Host.of("w2", "10.0.0.12")));
        var fleet = SimulatedFleet.of(Stream.of(cluster, next)
                .flatMap(c -> c.hosts().stream())
                .distinct()
                .toList());
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            fleet.crash(fleet.host("w1"));
            var without = cluster.with(c -> c.workers(List.of()));
            for (var master : cluster.masters()) { // as earlier releases left it, which did not refuse this definition
                var host = fleet.host(master.name());
                host.write("/etc/hosts", host.text("/etc/hosts").replace("10.0.0.11 w1\n", ""));
                host.write("/var/lib/kha/dropped", "10.0.0.11\n");
            }
            var plan = kha.plan(without);
            assertTrue(plan.steps().stream().noneMatch(s -> s.id().equals("kube-proxy/ready")), plan::diff);
            kha.apply(plan).orThrow();

            var begun = fleet.clock().instant();
            var joining = kha.plan(next);
            assertTrue(joining.diff().contains("wait until kube-proxy is Ready on every node of the definition"));
            kha.apply(joining).orThrow();
            assertTrue(Duration.between(begun, fleet.clock().instant()).toMinutes() < 5);
            assertTrue(kha.plan(next).isEmpty());
        }
    }
}
