package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Drill;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.ExistingEtcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.fixtures.Fleets;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters on an etcd that kha does not run, on simulated hosts. */
class ExistingEtcdTest {
    private static final List<Host> HOSTS = Hosts.range("10.0.0.1", 8);
    private static final List<Host> MEMBERS = HOSTS.subList(4, 7);
    private static final List<Host> OTHER_ETCD = HOSTS.subList(7, 8);
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .pki(Yearly::certificates)
                    .masters(HOSTS.subList(0, 2))
                    .workers(HOSTS.get(2))
                    .etcd(OutsideEtcd.at(MEMBERS))
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private static final ExistingEtcd ETCD = CLUSTER.etcd().existing().orElseThrow();

    private SimulatedFleet fleet = Fleets.builtOnce(() -> {
        var built = bare();
        try (var first = Built.kha(built)) {
            assertEquals(List.of(), Converged.to(first, CLUSTER).problems());
        }
        return built;
    });
    private Kha kha = Built.kha(fleet);

    private static SimulatedFleet bare() {
        var bare = SimulatedFleet.of(HOSTS);
        OutsideEtcd.start(bare, MEMBERS);
        OutsideEtcd.start(bare, OTHER_ETCD);
        return bare;
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private SimulatedHost host(int index) {
        return fleet.host(HOSTS.get(index).name());
    }

    private static Cluster with(UnaryOperator<ExistingEtcd> change) {
        return CLUSTER.with(c -> c.etcd(Etcd.existing(_ -> change.apply(ETCD))));
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private String failure(Cluster cluster) {
        return assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(cluster))))
                .failure()
                .message();
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void theClusterIsKeptAndEtcdLeftAlone() {
        fleet.forget();
        assertEquals(3, kha.plan(CLUSTER).executions());
        var newer = CLUSTER.with(c -> c.kubernetes("1.36.3"));
        says(Converged.to(kha, newer).problems(), "keeps no snapshot");
        var moved = newer.with(c -> c.masters(HOSTS.get(1), HOSTS.get(3))
                .leaving(HOSTS.subList(0, 1))
                .etcd(Etcd.existing(e -> e.endpoints(OutsideEtcd.urls(MEMBERS.subList(1, 3))))));
        Converged.to(kha, moved);
        assertEquals(ETCD.credentials().orElseThrow().key().revealText(), host(3).text(ETCD.keyFile()));
        assertEquals(List.of(), host(0).below("/etc/kubernetes"));
        assertFalse(
                host(1).text("/etc/kubernetes/manifests/kube-apiserver.yaml").contains("10.0.0.5"));
        fleet.advance(Duration.ofDays(400));
        Converged.to(kha, moved);
        assertEquals(List.of(), kha.status(moved).unknown());
        kha.run(kha.drill(moved)).orThrow();
        MEMBERS.forEach(member -> assertEquals(List.of(), fleet.log(member.name())));
    }

    @Test
    void whatNeedsKhasOwnEtcdIsRefused(@TempDir Path folder) {
        var backup = Backup.at(folder.resolve("backup"));
        Stream.<Supplier<?>>of(
                        () -> kha.backup(CLUSTER, backup),
                        () -> kha.planRestore(CLUSTER, backup),
                        () -> kha.planUndoRestore(CLUSTER))
                .forEach(call -> says(assertThrows(KhaException.class, call::get), "restores an existing etcd"));
        says(
                assertThrows(IllegalArgumentException.class, () -> kha.drill(CLUSTER, d -> d.parts(Drill.ETCD))),
                "an etcd that kha does not manage");
        says(
                kha.planRotation(CLUSTER, Rotation.TRUST_BOTH, Rotation.Key.values())
                        .errors(),
                "leave ETCD_CA out");
        says(
                kha.plan(CLUSTER.with(c -> c.etcd(Etcd.external().members(HOSTS.get(3)))))
                        .errors(),
                "uses an existing etcd");
        says(kha.plan(with(e -> e.keyFile("/etc/key"))).errors(), "etcd.existing.keyFile");
        host(0).write("/etc/kubernetes/manifests/etcd.yaml", "");
        says(kha.planReset(CLUSTER).errors(), "would destroy a member");
        host(0).delete("/etc/kubernetes/kha-existing-etcd");
        says(kha.plan(CLUSTER).errors(), "does not convert a running etcd");
    }

    @Test
    void theOtherKeysAreRotated() {
        for (var stage : Rotation.values()) {
            kha.apply(kha.planRotation(CLUSTER, stage, Rotation.Key.CLUSTER_CA, Rotation.Key.SERVICE_ACCOUNTS))
                    .orThrow();
        }
        Converged.check(kha, CLUSTER);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void newCredentialsAreTriedBeforeAnApiserverGetsThem() {
        says(failure(with(e -> OutsideEtcd.withClient(e, OutsideEtcd.authority()))), "bad certificate");
        assertEquals(
                List.of("definition/applied " + ErrorCode.UNFINISHED_WORK),
                kha.verify(CLUSTER).findings().stream()
                        .map(it -> it.check() + " " + it.code())
                        .toList());
        Converged.to(kha, CLUSTER);
        assertFalse(host(0).file(ETCD.keyFile() + ".kha-new").exists());
        var renewed = with(e -> OutsideEtcd.withClient(e, OutsideEtcd.CA));
        var plan = kha.plan(renewed);
        var key = renewed.etcd()
                .existing()
                .orElseThrow()
                .credentials()
                .orElseThrow()
                .key();
        assertFalse((plan.diff() + plan.toJson())
                .contains(key.revealText().lines().toList().get(1)));
        Converged.stumbling(
                kha,
                fleet,
                plan,
                () -> assertTrue(fleet.ask("GET", "/api/v1/nodes", "", "").found()));
        Converged.check(kha, renewed);
    }

    @Test
    void otherMembersAndOtherCredentialsDoNotComeTogether() {
        var both = with(e -> OutsideEtcd.withClient(e.endpoints(OutsideEtcd.urls(OTHER_ETCD)), OutsideEtcd.CA));
        says(kha.plan(both).errors(), "one after the other");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withAllEndpointsChangedTheOtherMastersAreAwaitedIfTheFormerOnesWork(boolean work) {
        Converged.to(kha, with(e -> e.endpoints(OutsideEtcd.urls(MEMBERS.subList(0, 1)))));
        if (!work) {
            fleet.crash(host(4));
        }
        var plan = Converged.to(kha, with(e -> e.endpoints(OutsideEtcd.urls(MEMBERS.subList(1, 3)))));
        var first = plan.steps().stream()
                .filter(step -> step.id().equals("kubeadm/etcd-servers"))
                .findFirst()
                .orElseThrow();
        assertEquals(work, first.ops().getFirst().what().contains("the apiserver of " + HOSTS.get(1)), plan::diff);
    }

    @Test
    void theRemediesQuoteThePrefix() {
        var odd = CLUSTER.with(
                c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("etcd-prefix", "/a;b"))));
        says(kha.planReset(odd).problems(), "`etcdctl del --prefix '/a;b/'`");
    }

    @Test
    void verifyAsksEveryMemberFromEveryMaster() {
        fleet.crash(host(4));
        var findings = kha.verify(CLUSTER).findings();
        assertEquals(2, findings.size(), findings::toString);
        says(findings, "https://10.0.0.5:2379 (curl: (7)");
        assertTrue(kha.plan(CLUSTER).isUpToDate());
        fleet.crash(host(5));
        says(kha.plan(CLUSTER).errors(), "no etcd member answers", "timed out");
    }

    @Test
    void noClusterTakesTheDataOfAnother() {
        says(kha.plan(with(e -> e.endpoints(OutsideEtcd.urls(OTHER_ETCD)))).errors(), "would be empty");
        says(
                kha.plan(with(e -> e.endpoints(OutsideEtcd.urls(HOSTS.subList(6, 8)))))
                        .errors(),
                "different etcd clusters");
        var second =
                CLUSTER.with(c -> c.masters(HOSTS.get(3)).workers(List.of()).endpoint(Endpoint.vip("10.0.0.81")));
        says(failure(second), "keys of another cluster");
        says(kha.plan(second).errors(), "keys of another cluster", "etcdctl del --prefix '/registry/'");
        Converged.check(kha, CLUSTER);

        kha.apply(kha.plan(second.with(c -> c.etcd(OutsideEtcd.at(OTHER_ETCD)))))
                .orThrow();
        says(kha.plan(with(e -> e.endpoints(OutsideEtcd.urls(OTHER_ETCD)))).errors(), "has this cluster's data");

        var reset = kha.planReset(CLUSTER);
        says(reset.problems(), "etcdctl del --prefix '/registry/'");
        kha.apply(reset).orThrow();
        says(failure(CLUSTER), "keys of another cluster");
    }

    @Test
    void aClusterWithoutMastersComesBackWithItsKeys() {
        var keys = host(0).below("/etc/kubernetes/pki").stream()
                .filter(path -> path.matches(".*/pki/(ca|sa|front-proxy-ca)\\..*"))
                .collect(Collectors.toMap(path -> path, host(0)::text));
        Stream.of(host(0), host(1)).forEach(fleet::crash);
        var rescued = CLUSTER.with(c -> c.masters(HOSTS.get(3)).leaving(HOSTS.subList(0, 2)));
        says(kha.plan(rescued).errors(), "put your copy of /etc/kubernetes/pki/");
        keys.forEach(host(3)::write);
        Converged.to(kha, rescued);
    }

    /** Each operation and each phase of kubeadm is struck once, with {@code -Dkha.stride=1}. */
    @Tag("slow")
    @Test
    void aBringUpGoesOnAfterPowerCuts() {
        kha.close();
        fleet = bare();
        kha = Built.kha(fleet);
        int stride = Sample.stride(23);
        var passed = new HashSet<String>();
        fleet.failAlways(
                point -> point.host().equals(HOSTS.getFirst().name())
                        && (point.op() != null || point.kind() == Point.Kind.PHASE)
                        && passed.add(
                                point.op() == null ? point.phase() : point.op().describe())
                        && (passed.size() % stride == Sample.offset(stride)
                                || point.phase().equals("init/addon")),
                Fault.of(Fault.Kind.CRASH_BEFORE));
        int cuts = 0;
        while (kha.apply(kha.plan(CLUSTER)) instanceof Outcome.Failed failed) {
            assertFalse(host(0).reachable(), failed::toString);
            fleet.boot(host(0));
            cuts++;
        }
        assertTrue(cuts > 1);
        Converged.check(kha, CLUSTER);
    }

    @Test
    void itIsAdoptedWithoutItsKey() {
        HOSTS.forEach(host -> Stream.of(
                        "/var/lib/kha",
                        "/etc/kubernetes/kha-init.yaml",
                        "/etc/kubernetes/kha-join.yaml",
                        "/etc/kubernetes/kha-existing-etcd")
                .forEach(fleet.host(host.name())::delete));
        var found = kha.adopt(HOSTS.getFirst());
        assertEquals(Etcd.existing(e -> e.endpoints(OutsideEtcd.urls(MEMBERS))), found.etcd());
        assertEquals(found, Definition.parse(Definition.toYaml(found)));
        says(kha.plan(found.with(c -> c.etcd(OutsideEtcd.at(OTHER_ETCD)))).errors(), "etcd is existing");
        var plan = Converged.to(kha, found);
        assertEquals(List.of(), plan.problems());
        assertEquals(
                List.of("adopt/kube-proxy", "settings/stored", "adopt/node", "host/identity"),
                plan.steps().stream().map(step -> step.id()).distinct().toList());
        Built.withoutHistory(fleet);
        var manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
        host(1).write(manifest, host(1).text(manifest).replace("10.0.0.5:", "10.0.0.8:"));
        says(assertThrows(KhaException.class, () -> kha.adopt(HOSTS.getFirst())), "etcd endpoints differ");
    }

    @Test
    void aDefinitionIsCheckedAndWritten(@TempDir Path folder) throws IOException {
        var given = ETCD.credentials().orElseThrow();
        var key = Files.write(folder.resolve("key"), given.key().reveal());
        var yaml = Definition.toYaml(CLUSTER, _ -> Map.of("file", key.toString()));
        assertEquals(CLUSTER, Definition.parse(yaml));
        says(
                assertThrows(
                        InvalidClusterException.class,
                        () -> CLUSTER.with(c -> c.kubernetes("1.21.1")
                                .binaries(Binaries.units())
                                .maintenance(m -> m.hostUpdate("first"))
                                .kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("etcd-cafile", "/ca")))
                                .etcd(Etcd.existing(e -> e.endpoints(
                                                        "http://a:1",
                                                        "https://10.0.0.1:2379",
                                                        "https://10.0.0.1:2379",
                                                        "https://a:0")
                                                .caFile("ca")
                                                .credentials("", given.certificate(), OutsideEtcd.CA.key()))
                                        .clientPort(1)))),
                "endpoints[0]: the URL is not https",
                "listed twice",
                "0 is not a port",
                "caFile",
                "no CA certificate is given",
                "does not match",
                "no effect",
                "needs kubeadm",
                "1.22",
                "hostUpdate",
                "etcd-cafile");
        says(
                assertThrows(
                        InvalidClusterException.class,
                        () -> with(e -> e.endpoints(new String[0]).credentials(key, folder.resolve("none"), key))),
                "no member",
                "none");
    }
}
