package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Event;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.render.AccountIssuers;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** kha and kured never have nodes out of service at the same time. */
class KuredTest {
    private static final String USUAL = "weave.works/kured-node-lock";
    private static final String APISERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.2")
                    .masters(Host.of("m1", "10.0.0.11"), Host.of("m2", "10.0.0.12"), Host.of("m3", "10.0.0.13"))
                    .workers(Host.of("w1", "10.0.0.21"))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16")));
    private static final Cluster UPGRADED = CLUSTER.with(c -> c.kubernetes("1.34.3"));
    private static final Cluster RESTARTED =
            CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("v", "3"))));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER);
    private String path = "";
    private String annotation = USUAL;

    private void install(String name, String arguments) {
        var list = "/apis/apps/v1/namespaces/kube-system/daemonsets";
        path = list + "/" + name;
        fleet.ask("POST", list, "application/json", """
                {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "%s"},
                 "spec": {"selector": {"matchLabels": {"name": "kured"}}, "template": {"metadata": {"labels": {"name": "kured"}},
                  "spec": {"containers": [{"name": "main", "image": "registry.example.org/kured:1.20.0", "args": [%s]}]}}}}""".formatted(name, arguments));
    }

    private void lock(String value) {
        var patch = Doc.of(Map.of("metadata", Map.of("annotations", Map.of(annotation, value))));
        fleet.ask("PATCH", path, "application/merge-patch+json", patch.toString());
    }

    private Doc lock() {
        return Doc.parse(Doc.parse(fleet.ask("GET", path, "", "").body()).annotation(annotation));
    }

    private static boolean runs(Point point, String... scripts) {
        return point.op() instanceof Op.Exec exec && List.of(scripts).stream().anyMatch(exec.argv()::contains);
    }

    /** The lock at each call of these scripts. */
    private List<Doc> locksAt(String... scripts) {
        var locks = new CopyOnWriteArrayList<Doc>();
        fleet.failAlways(point -> runs(point, scripts) && !locks.add(lock()), Fault.exit(1, "never"));
        return locks;
    }

    @Test
    void anUpgradeWaitsForKuredsNode_andHoldsTheLockForEachOfItsOwn() {
        install("kured", "");
        lock("{\"nodeID\": \"m3\"}");
        var locks = locksAt("upgrade", "drain");
        var warnings = new ArrayList<String>();
        try (var kha = Built.kha(fleet)) {
            assertFalse(kha.plan(CLUSTER).summary().contains("kured"));
            var plan = kha.plan(UPGRADED);
            assertTrue(plan.summary().contains("held now by m3"), plan::summary);
            kha.apply(confirmed(plan), event -> {
                        if (event instanceof Event.Warned warned
                                && warned.what().contains("kured")) {
                            warnings.add(warned.what() + " after " + locks.size());
                            fleet.ask(
                                    "PATCH",
                                    path,
                                    "application/merge-patch+json",
                                    "{\"metadata\": {\"annotations\": {\"" + USUAL + "\": null}}}");
                        }
                    })
                    .orThrow();
        }
        assertEquals(List.of("waiting for kured's lock: kured is rebooting m3 after 0"), warnings);
        assertTrue(locks.size() >= 7, locks::toString);
        locks.forEach(lock -> assertEquals("kha", lock.text("nodeID")));
        assertEquals(Doc.NOTHING, lock());
    }

    @Test
    void aPlanThatWasSavedWithoutKuredDoesNotTakeItsLock() {
        try (var kha = Built.kha(fleet)) {
            var saved = Plan.read(RESTARTED, kha.plan(RESTARTED).toJson());
            install("kured", "");
            fleet.forget();
            var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(saved));
            assertEquals(ErrorCode.STALE_PLAN, failed.code());
            assertEquals(List.of(), fleet.log());
            kha.apply(Plan.read(RESTARTED, kha.plan(RESTARTED).toJson())).orThrow();
        }
    }

    @Test
    @TakesTurns
    void aLockThatStaysFailsTheApplyBeforeAnyRestart_unlessItExpiresOrNamesNoNode() {
        install("kured", "");
        lock("{\"nodeID\": \"m3\", \"created\": \"2020-01-01T00:00:00Z\", \"TTL\": 0}");
        var locks = locksAt("set-control-plane");
        try (var kha = Built.kha(fleet)) {
            var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(RESTARTED)));
            assertTrue(failed.toString().contains("annotate daemonset kured " + USUAL + "-"), failed::toString);
            assertEquals(List.of(), locks);

            lock("{\"nodeID\": \"manual\"}");
            kha.apply(kha.plan(RESTARTED)).orThrow();
            assertEquals("manual", lock().text("nodeID"));

            lock("{\"nodeID\": \"m3\", \"created\": \"2020-01-01T00:00:00Z\", \"TTL\": 60000000000}");
            kha.apply(kha.plan(CLUSTER)).orThrow();
            assertEquals("kha", locks.getLast().text("nodeID"));
            assertEquals(Doc.NOTHING, lock());
        }
    }

    @Test
    void anApplyThatRestartsNothingReleasesTheLockOfAFailedOne() {
        install("kured", "");
        fleet.failAt(point -> runs(point, "set-control-plane"), Fault.exit(1, "broken"));
        try (var kha = Built.kha(fleet)) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(RESTARTED)));
            fleet.hosts().forEach(host -> host.delete(AccountIssuers.CHANGING));
            assertEquals("kha", lock().text("nodeID"));
            kha.apply(kha.planRenewal(CLUSTER)).orThrow();
            assertEquals("kha", lock().text("nodeID"), "only an apply ends the work of an apply");
            var plan = kha.plan(CLUSTER);
            assertEquals(List.of(), plan.steps());
            assertTrue(plan.problems().toString().contains("this apply releases it"), plan::summary);
            kha.apply(plan).orThrow();
            assertEquals(Doc.NOTHING, lock());
            assertEquals(List.of(), kha.plan(CLUSTER).problems());
        }
    }

    @Test
    void aRenewalHoldsTheLockForEachMaster_andTheNextOneReleasesThatOfAFailure() {
        install("kured", "");
        var due = KubeadmRenewed.UNFINISHED.read().path();
        CLUSTER.masters().forEach(master -> fleet.host(master.name()).write(due, ""));
        fleet.failAt(point -> runs(point, "renew"), Fault.exit(1, "broken"));
        try (var kha = Built.kha(fleet)) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(kha.planRenewal(CLUSTER)));
            assertEquals("kha", lock().text("nodeID"));
            var locks = locksAt("renew");
            kha.apply(kha.planRenewal(CLUSTER)).orThrow();
            assertTrue(locks.size() >= 3, locks::toString);
            locks.forEach(lock -> assertEquals("kha", lock.text("nodeID")));
            assertEquals(Doc.NOTHING, lock());
        }
    }

    @Test
    void aRenewalOnOneOfTwoMastersDoesNotWaitForALockThatItCannotWrite() {
        install("kured", "");
        var two = CLUSTER.with(
                c -> c.masters(CLUSTER.host("m1"), CLUSTER.host("m2")).leaving(List.of(CLUSTER.host("m3"))));
        fleet.host("m1").write(KubeadmRenewed.UNFINISHED.read().path(), "");
        fleet.crash(fleet.host("m2"));
        try (var kha = Built.kha(fleet)) {
            var plan = kha.planRenewal(two, Absent.hosts("m2"));
            assertFalse(plan.isEmpty());
            kha.apply(plan).orThrow();
        }
    }

    @Test
    void aRenewalWithNothingToDoReleasesALeftLock_butNotWhileAMasterIsDown() {
        install("kured", "");
        lock("{\"nodeID\": \"kha\"}");
        try (var kha = Built.kha(fleet)) {
            var plan = kha.planRenewal(CLUSTER);
            assertEquals(List.of(), plan.steps());
            fleet.crash(fleet.host("m3"));
            kha.apply(kha.planRenewal(CLUSTER, Absent.hosts("m3"))).orThrow();
            assertEquals("kha", lock().text("nodeID"));

            fleet.boot(fleet.host("m3"));
            var manifest = fleet.host("m3").text(APISERVER);
            fleet.host("m3").delete(APISERVER);
            var events = new ArrayList<Event>();
            kha.apply(plan, events::add).orThrow();
            assertTrue(events.toString().contains("of m3 is not known to be ready"), events::toString);
            assertEquals("kha", lock().text("nodeID"));

            fleet.host("m3").write(APISERVER, manifest);
            kha.apply(kha.planRenewal(CLUSTER)).orThrow();
            assertEquals(Doc.NOTHING, lock());
        }
    }

    @Test
    void aRenamedLockWithSeveralSlotsIsTakenWhole_andOutlivesAFailureOnlyUntilItsTtlOrTheNextApply() {
        annotation = "example.org/lock";
        install("reboots", "\"--ds-name\", \"reboots\", \"--lock-annotation=example.org/lock\", \"--concurrency=2\"");
        fleet.failAt(point -> runs(point, "set-control-plane"), Fault.exit(1, "broken"));
        try (var kha = Built.kha(fleet)) {
            var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(RESTARTED)));
            assertEquals(2, lock().number("maxOwners"));
            var ttl = CLUSTER.maintenance().drainTimeout().plus(Duration.ofHours(1));
            assertEquals(
                    List.of(ttl.toNanos(), ttl.toNanos()),
                    lock().at("locks").items().stream()
                            .map(it -> it.number("TTL"))
                            .toList());
            kha.apply(failed.remaining()).orThrow();
            assertEquals(Doc.NOTHING, lock());
        }
    }
}
