package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Drill;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Health.State;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Manifests;
import io.kha.Metrics;
import io.kha.Report;
import io.kha.SnapshotTimer;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Down, degraded or only different, and the failures that a cluster can take: verify, status, metrics and the drill agree. */
class HealthTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 6)
            .mapToObj(i -> Host.of("h" + i, "10.0.0." + i))
            .toList();
    private static final Cluster INIT = Cluster.of(
            "prod",
            c -> InitLayout.set(c.kubernetes("1.35.6").masters(hosts(1, 2, 3)).workers(hosts(4))));
    private static final String ONE_DEAD = "DEGRADED, can take no failure: 2 of 3 etcd members work";

    private SimulatedFleet fleet = Built.fleet(INIT, HOSTS);
    private Kha kha = Built.kha(fleet);

    private static List<Host> hosts(int... numbers) {
        return IntStream.of(numbers).mapToObj(i -> HOSTS.get(i - 1)).toList();
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private void given(SimulatedFleet other) {
        kha.close();
        fleet = other;
        kha = Built.kha(fleet);
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private ClusterStatus is(Cluster cluster, String line) {
        var report = kha.verify(cluster);
        assertTrue(report.toString().lines().findFirst().orElseThrow().endsWith("; " + line), report::toString);
        var status = kha.status(cluster);
        assertEquals(line, status.health().toString(), status::toString);
        return status;
    }

    private void is(Cluster cluster, State state) {
        var report = kha.verify(cluster);
        assertEquals(state, report.health().orElseThrow().state(), report::toString);
        var copy = new Report(
                new ArrayList<>(report.checks()),
                new ArrayList<>(report.findings()),
                report.health(),
                report.rootCause(),
                report.groups(),
                report.leaders());
        assertEquals(List.of(report, report.health()), List.of(copy, copy.health()));
    }

    @Test
    void mastersDieOneAfterTheOther() {
        says(Metrics.of(is(INIT, "can take 1 failure")), "kha_failures_tolerated{cluster=\"prod\"} 1");
        fleet.crash(fleet.host("h1"));
        says(is(INIT, ONE_DEAD).toJson(), "\"state\" : \"DEGRADED\"", "\"failuresTolerated\" : 0");
        is(INIT.with(c -> c.kubernetes("1.36.2")), ONE_DEAD);
        is(INIT.with(c -> c.masters(hosts(2, 3, 5)).leaving(hosts(1))), ONE_DEAD);
        fleet.crash(fleet.host("h2"));
        var down = is(INIT, "API DOWN: etcd has no quorum");
        assertTrue(down.toString().startsWith("API DOWN: etcd has no quorum\nprod: "), down::toString);
        fleet.crash(fleet.host("h3"));
        var blind = is(INIT, "state UNKNOWN: kha could not ask the API");
        says(blind.toJson(), "\"failuresTolerated\" : null");
        assertFalse(Metrics.of(blind).toString().contains("kha_down"));
    }

    @Test
    void aSlowProbeIsNoFailedMember() {
        var late = new CommandAnswer(1, "", "127.0.0.1:2379 is unhealthy: context deadline exceeded");
        var killed = new CommandAnswer(CommandAnswer.NO_TIME, "", "");
        var once = new HashSet<String>();
        probesGive(late, once::add);
        assertEquals(List.of(), kha.verify(INIT).findings());

        probesGive(late, "h3"::equals);
        says(kha.verify(INIT), ONE_DEAD);
        probesGive(late, host -> !host.equals("h1"));
        says(kha.verify(INIT), "state UNKNOWN: 1 of 3 etcd members are known to work", "did not answer in time");
        probesGive(late, _ -> true, "--raw=/readyz"); // only kha's own request proves the quorum
        says(kha.verify(INIT), "state UNKNOWN: 0 of 3 etcd members are known to work");
        probesGive(killed, "h3"::equals);
        says(kha.verify(INIT), "state UNKNOWN: 2 of 3 etcd members are known to work", "timed out or was killed");

        Stream.of("h2", "h3").forEach(it -> fleet.crash(fleet.host(it)));
        probesGive(late, _ -> true);
        says(kha.verify(INIT), "API DOWN: etcd has no quorum");
    }

    @Test
    void etcdHostsThatOnlyKhaCannotReach_haveNotFailed() {
        var external = INIT.with(c -> c.masters(hosts(1)).etcd(Etcd.external().members(hosts(2, 3, 5))));
        given(Built.fleet(external, HOSTS));
        var members = List.of("h2", "h3", "h5");
        fleet.failAlways(at -> at.kind() == Point.Kind.CONNECT && members.contains(at.host()), Fault.silence());
        says(
                kha.status(external).health(),
                "state UNKNOWN",
                "0 of 3 etcd members are known to work; kha could not check h2, h3, h5");
    }

    private void probesGive(CommandAnswer given, Predicate<String> hosts, String... others) {
        var probes = Stream.concat(Stream.of("etcd-health"), Stream.of(others)).toList();
        kha.close();
        kha = AlteredAnswers.kha(
                fleet,
                (host, read, answer) -> read instanceof Read.Command it
                                && it.argv().stream().anyMatch(probes::contains)
                                && hosts.test(host)
                        ? given
                        : answer);
    }

    @Test
    void twoMembersAreDegraded_andTheDrillSaysWhatItSkips() {
        var two = INIT.with(c -> c.masters(hosts(2, 3)).leaving(hosts(1)));
        fleet.crash(fleet.host("h1"));
        kha.apply(kha.plan(two)).orThrow();
        is(two, "DEGRADED, can take no failure: it has 2 etcd members and needs both");
        assertFalse(kha.verify(two).healthy());
        var drill = kha.drill(two, d -> d.parts(Drill.SCHEDULER));
        var why = "etcd has 2 members, and would lose its quorum";
        says(drill, "Skipped the etcd test: " + why);
        var report = kha.run(drill).orThrow();
        Stream.of(report.toString(), report.toJson(), report.toHtml())
                .forEach(text -> says(text, why, "it was not chosen", "DEGRADED"));
    }

    @Test
    @TakesTurns
    void anEditThatIsNotAppliedOnlyDiffers() {
        var upgraded = INIT.with(c -> c.kubernetes("1.36.2"));
        is(upgraded, "works but differs from the definition, can take 1 failure");
        assertFalse(kha.verify(upgraded).healthy());
        var web = Manifests.of("web", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: default}
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: web, image: nginx}]}
                """);
        fleet.crash(fleet.host("h6"));
        Stream.<Consumer<Cluster.Builder>>of(
                        c -> c.workers(hosts(4, 5, 6)),
                        c -> c.workers(List.of()).leaving(hosts(4)),
                        c -> c.addons(Addons.of(web)),
                        c -> c.hardening(Hardening.cis()),
                        c -> c.mastersRunPods(true),
                        c -> c.maintenance(m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(1)))),
                        c -> c.masters(hosts(1, 2, 3, 5, 6)),
                        c -> c.masters(hosts(2, 3, 5)).leaving(hosts(1)))
                .forEach(edit -> is(INIT.with(edit), State.DIFFERS));
        fleet.host("h4").stop("kha-nginx.service");
        is(upgraded, State.DEGRADED);
    }

    @Test
    void aDeletedNodeIsAFailure() {
        assertTrue(fleet.ask("DELETE", "/api/v1/nodes/h4", "", "").found());
        is(INIT, State.DEGRADED);
    }

    @Test
    void controllersAndApiserversCount() {
        Stream.of("h1", "h2").forEach(it -> fleet.host(it).delete("/etc/kubernetes/manifests/kube-scheduler.yaml"));
        fleet.advance(Duration.ofMinutes(1));
        is(INIT, "DEGRADED, can take no failure: 1 of 3 schedulers work");
        INIT.masters().forEach(it -> fleet.host(it.name()).delete("/etc/kubernetes/manifests/kube-apiserver.yaml"));
        fleet.advance(Duration.ofMinutes(1));
        is(INIT, "API DOWN: no apiserver is ready");
    }

    @Test
    @TakesTurns
    void unitsAndTheVipCount() {
        var units = INIT.with(c -> c.binaries(Binaries.units())
                .etcd(Etcd.external())
                .programs(Built.PROGRAMS)
                .endpoint(Endpoint.vip("10.0.0.80")));
        given(Built.fleet(units));
        is(units, "can take 1 failure");
        fleet.host("h3").stop("kube-scheduler.service");
        is(units, "DEGRADED, can take 1 failure: 2 of 3 schedulers work");
        Stream.of("h2", "h3").forEach(it -> fleet.host(it).stop("kha-keepalived.service"));
        is(units, "DEGRADED, can take no failure: 1 of 3 load balancers work");
        fleet.host("h1").stop("kha-keepalived.service");
        is(units, "DEGRADED, can take no failure: the endpoint 10.0.0.80:8443 does not answer");
    }

    @Test
    void oneMasterIsHealthy_andAnExistingEtcdCounts() {
        var one = INIT.with(c -> c.masters(hosts(1)).workers(List.of()).etcd(OutsideEtcd.at(hosts(4, 5, 6))));
        given(SimulatedFleet.of(HOSTS));
        OutsideEtcd.start(fleet, hosts(4, 5, 6));
        kha.apply(kha.plan(one)).orThrow();
        is(one, "can take no failure: it has 1 apiserver");
        is(one.with(c -> c.masters(hosts(1, 2, 3))), State.DIFFERS);
        fleet.crash(fleet.host("h4"));
        is(one, ONE_DEAD);
        fleet.crash(fleet.host("h5"));
        is(one, "API DOWN: etcd has no quorum");
    }

    static Stream<Consumer<Cluster.Builder>> refusedEdits() {
        return Stream.of(
                c -> c.endpoint(Endpoint.vip("10.0.0.80")),
                c -> c.endpoint(Endpoint.nodeProxy().port(7555)),
                c -> c.kubeadm(k -> k.extraArgs(
                        Kubeadm.Component.APISERVER, Map.of("token-auth-file", "/etc/kubernetes/pki/tokens"))),
                c -> c.masters(hosts(2, 3)));
    }

    @Test
    void anEndpointThatIsNotDefinedPromisesNoTolerance() {
        var health = kha.status(INIT.with(c -> c.endpoint(Endpoint.vip("10.0.0.80"))))
                .health();
        assertTrue(
                health.toString().contains("the endpoint in use may be a single point of failure"), health::toString);
    }

    @Test
    @TakesTurns
    void aNewEndpointIsOneDifference_andTheOneInUseIsProbed() {
        var vip = INIT.with(c -> c.endpoint(Endpoint.vip("10.0.0.80")));
        var moved = INIT.with(c -> c.endpoint(Endpoint.vip("10.0.0.81")));
        given(Built.fleet(vip));
        var report = kha.verify(moved);
        assertEquals(1, report.findings().size(), report::toString);
        says(report, "works but differs", "uses the endpoint 10.0.0.80:8443, but the definition has 10.0.0.81:8443");
        fleet.host("h3").delete("/etc/kubernetes/manifests/kube-apiserver.yaml");
        fleet.advance(Duration.ofMinutes(1));
        says(kha.verify(moved).findings(), "the apiserver is not ready");
        vip.masters().forEach(it -> fleet.host(it.name()).stop("kha-keepalived.service"));
        is(moved, "DEGRADED, can take no failure: the endpoint 10.0.0.80:8443 does not answer");
        says(kha.verify(moved), "does not answer at the endpoint in use, 10.0.0.80:8443");
    }

    @Test
    void aVoterThatTheDefinitionLacksIsProbed() {
        var dropped = INIT.with(c -> c.masters(hosts(2, 3)));
        var alive = kha.verify(dropped).toString();
        says(alive, "works but differs from the definition, can take 1 failure");
        assertFalse(alive.contains("repair the unhealthy etcd members"), alive);
        fleet.host("h1").delete("/etc/kubernetes/manifests/etcd.yaml");
        fleet.advance(Duration.ofMinutes(1));
        is(dropped, ONE_DEAD);
        says(kha.verify(dropped), "cause: etcd's member h1 is not healthy");
        is(dropped.with(c -> c.leaving(hosts(1))), ONE_DEAD);
    }

    @ParameterizedTest
    @MethodSource("refusedEdits")
    void anEditThatPlansRefuseOnlyDiffers_andHidesNoFailure(Consumer<Cluster.Builder> edit) {
        is(INIT.with(edit), State.DIFFERS);
        fleet.crash(fleet.host("h1"));
        fleet.advance(Duration.ofMinutes(2));
        is(INIT.with(edit), State.DEGRADED);
    }

    @Test
    void aLostFileOfAFlagInForceIsAFailure() {
        var path = "/etc/kubernetes/pki/tokens";
        var with = INIT.with(
                c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("token-auth-file", path))));
        INIT.masters().forEach(it -> fleet.host(it.name()).write(path, "a,b,c\n"));
        kha.apply(kha.plan(with)).orThrow();
        fleet.host("h2").delete(path);
        is(with, State.DEGRADED);
    }
}
