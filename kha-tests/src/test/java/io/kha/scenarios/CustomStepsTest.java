package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Manifests;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.step.Agenda;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps that a program inserts into the standard recipe. */
class CustomStepsTest {
    private static final String TEAM = "/api/v1/namespaces/team";
    private static final String CA = "/etc/kubernetes/pki/ca.crt";
    private static final Cluster SMALL = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters(Host.of("m1", "10.0.0.11"))
                    .workers(Host.of("w1", "10.0.0.21"), Host.of("w2", "10.0.0.22"))
                    .network(Cni.flannel("10.244.0.0/16")));
    private static final Cluster HA = SMALL.with(
            c -> c.masters(Host.of("m1", "10.0.0.11"), Host.of("m2", "10.0.0.12"), Host.of("m3", "10.0.0.13"))
                    .endpoint(Endpoint.vip("10.0.0.10").port(8443).keepalived().nginx()));

    private final List<String> order = new ArrayList<>();

    private record Custom(String id, Predicate<Seen> holds, Op op) implements Step {
        @Override
        public String title() {
            return id;
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of();
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return holds.test(seen) ? Decision.satisfied() : Decision.change("missing", op);
        }
    }

    private static Step mark(String name) {
        var path = "/etc/" + name;
        return new Custom(
                "site/" + name,
                seen -> seen.file(path).isFile(),
                new Op.WriteFile(path, "0644", "root:root", Content.of("yes")));
    }

    private static Step namespace(Predicate<Seen> holds) {
        var body = Content.of("{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"team\"}}");
        return new Custom(
                "site/team",
                holds,
                new Op.Api("create team", "POST", "/api/v1/namespaces", "application/json", body, Map.of()));
    }

    private static Placement team() {
        return Placement.onApi(namespace(seen -> seen.api(TEAM).found()));
    }

    private static Kha kha(SimulatedFleet fleet, Recipe recipe) {
        return Kha.over(fleet, o -> o.recipe(recipe).executor(Runnable::run));
    }

    private void apply(SimulatedFleet fleet, Cluster cluster, Recipe recipe) {
        try (var kha = kha(fleet, recipe)) {
            kha.apply(kha.plan(cluster), event -> {
                        if (event instanceof Event.Began || event instanceof Event.Proven) {
                            order.add(event.step() + "@" + event.host());
                        }
                    })
                    .orThrow();
        }
    }

    /** Each step, or step@host, has ended before the next began. */
    private void assertInOrder(String... steps) {
        int end = -1;
        for (var step : steps) {
            var places = IntStream.range(0, order.size())
                    .filter(i -> (order.get(i) + "@").startsWith(step + "@"))
                    .summaryStatistics();
            assertTrue(places.getCount() > 0 && places.getMin() > end, () -> step + " in " + order);
            end = places.getMax();
        }
    }

    private static List<String> remedies(Cluster cluster, Recipe recipe) {
        try (var kha = kha(SimulatedFleet.of(cluster), recipe)) {
            var plan = kha.plan(cluster);
            assertEquals(
                    ErrorCode.INVALID_RECIPE,
                    assertThrows(KhaException.class, () -> kha.apply(plan)).code());
            return plan.errors().stream().map(Diagnostic::remedy).toList();
        }
    }

    @Test
    void theOrderHoldsAcrossHosts() {
        var recipe = Recipe.standard()
                .before("kubeadm/init", mark("early"), Cluster::workers)
                .after("kubeadm/init", mark("founded"), Cluster::hosts)
                .after("endpoint/nginx", mark("balanced"), Cluster::hosts)
                .before("kubeadm/join", team())
                .after(
                        "dns/spread",
                        Placement.on(Cluster::workers, mark("late")).rolling(""));

        apply(SimulatedFleet.of(HA), HA, Recipe.of(recipe.placements()));

        assertInOrder("site/early", "kubeadm/init", "site/founded", "site/team", "kubeadm/join");
        assertInOrder("dns/ready", "site/late@w1", "site/late@w2");
        assertInOrder("site/balanced@m1", "endpoint/nginx@m2", "endpoint/nginx@m3", "site/balanced@w1");
    }

    @Test
    void aStepKeepsItsPlaceAmongAddons_andWhereItsAnchorDoesNotRun() {
        var cluster = SMALL.with(c -> c.addons(
                SMALL.addons().add(Manifests.of("web", "{apiVersion: v1, kind: Namespace, metadata: {name: web}}"))));
        var recipe = Recipe.standard()
                .after("binaries/node", mark("founded"), Cluster::workers)
                .before("addons/installed", mark("early"), Cluster::workers)
                .after("addons/installed", mark("late"), Cluster::workers);

        apply(SimulatedFleet.of(cluster), cluster, recipe);

        assertInOrder("kubeadm/init", "site/founded", "site/early", StepId.MANIFESTS.ofAddon("web"), "site/late");
    }

    @Test
    void aRollingUpgradeTakesTheStepAlong() {
        var recipe = Recipe.standard()
                .before("upgrade/control-plane", team())
                .after("upgrade/kubelet", mark("upgraded"), Cluster::workers);

        apply(Built.fleet(SMALL), SMALL.with(c -> c.kubernetes("1.37.0")), recipe);

        assertInOrder("site/team", "upgrade/control-plane", "site/upgraded@w1", "site/upgraded@w2");
        assertTrue(order.indexOf("site/upgraded@w1") < order.lastIndexOf("upgrade/kubelet@w2"), order::toString);
    }

    @Test
    void aStepMovesAheadWithItsAnchor() {
        var recipe = Recipe.standard().before("settings/noted", mark("early"), Cluster::hosts);

        var moved = new Agenda.Move("settings/noted", "kubeadm/join", "upgrade/kubelet").in(recipe);

        moved.placements().forEach(it -> order.add(it.step().id()));
        assertInOrder("site/early", "settings/noted", "upgrade/kubelet");
    }

    @Test
    void anImpossibleOrderIsRefused() {
        assertEquals(
                List.of(
                        "place site/team only on hosts of upgrade/kubelet, or outside of the steps that change one host at a time"),
                remedies(SMALL, Recipe.standard().after("upgrade/kubelet", team())));
    }

    @Test
    void theSameOrderStillRunsAsEarlierReleasesTookIt_withAWarning() {
        var recipe = Recipe.standard()
                .after("upgrade/kubelet", team().step(), _ -> List.of(Fleet.API))
                .before("upgrade/control-plane", mark("early"), Cluster::workers);
        var fleet = Built.fleet(SMALL);
        var newer = SMALL.with(c -> c.kubernetes("1.37.0"));
        try (var kha = kha(fleet, recipe)) {
            var warning = "may not run after upgrade/kubelet of other hosts";
            assertTrue(kha.plan(newer).summary().contains(warning));
            apply(fleet, newer, recipe);
            assertFalse(kha.plan(newer).summary().contains(warning));
        }
        assertInOrder("site/early", "upgrade/control-plane");
        assertTrue(fleet.ask("GET", TEAM, "", "").found());
    }

    @Test
    @TakesTurns
    void aStepOnTheApiWorksInANewCluster_anUpgrade_andARestore(@TempDir Path folder) {
        var fleet = SimulatedFleet.of(SMALL);
        var listing = namespace(
                seen -> seen.api("/api/v1/namespaces").found() && seen.api(TEAM).found());
        var newer = SMALL.with(c -> c.kubernetes("1.37.0"));
        var backup = Backup.at(folder.resolve("backup"));
        try (var kha = kha(fleet, Recipe.standard().after("dns/spread", Placement.onApi(listing)))) {
            Converged.to(kha, SMALL);
            assertTrue(fleet.ask("GET", TEAM, "", "").found());
            Converged.to(kha, newer);
            fleet.ask("DELETE", TEAM, "", "");
            assertFalse(fleet.ask("GET", TEAM, "", "").found());
            kha.backup(newer, backup);
            Converged.to(kha, newer);

            kha.apply(kha.planRestore(newer, backup)).orThrow();

            assertTrue(fleet.ask("GET", TEAM, "", "").found());
        }
    }

    @Test
    void aStepThatCannotBePlannedIsToldWhatHelps() {
        var copy = new Custom(
                "site/ca",
                seen -> seen.text(CA).equals(seen.text("/etc/ca.crt")),
                Op.Exec.of(Duration.ofSeconds(5), "cp", CA, "/etc"));
        var ifThere = Placement.onApi(
                namespace(seen -> !seen.api("/api/v1/namespaces/default").found()));
        var bound = List.of("override Step.bound, and return every operation that the step may run");

        assertEquals(bound, remedies(SMALL, Recipe.standard().after("kubeadm/init", copy, Cluster::masters)));
        assertEquals(bound, remedies(SMALL, Recipe.standard().after("dns/spread", ifThere)));
        assertEquals(
                List.of("place it later, such as after nodes/ready, or override Step.bound"),
                remedies(SMALL, Recipe.standard().before("kubeadm/init", team())));
    }
}
