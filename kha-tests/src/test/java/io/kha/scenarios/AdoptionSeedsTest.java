package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.testing.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Adopts a cluster of kubeadm that has random {@link GuideEdit}s, and then grows, upgrades, renews and restores it.
 *
 * <p>kha-tests/tested-failures.md has the options that choose seeds and edits.
 */
@Tag("slow")
class AdoptionSeedsTest {
    private CrossingSite site = CrossingSite.ofKubeadm();
    private final List<GuideEdit> edits = new ArrayList<>();

    /** The edits that hosts lack since a plan said so. */
    private final Set<String> excused = new HashSet<>();

    static LongStream seeds() {
        long count = Long.getLong("kha.adoptions", 1);
        long first = Long.getLong("kha.adoption.first", Sample.firstSeed(count, 100));
        return LongStream.range(first, first + count);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @TakesTurns
    void everyEditIsKept_orAPlanNamesIt(long seed) {
        var random = new SplittableRandom(seed);
        var only = System.getProperty("kha.adoption.edits", "");
        int share = seed < 0 ? 5 : 1 + random.nextInt(4); // of five
        GuideEdit.ALL.stream()
                .filter(edit ->
                        only.isEmpty() ? random.nextInt(5) < share : edit.name().matches(only))
                .forEach(edits::add);
        try {
            edit();
            site.adopt();
            var untouched = site.copy();
            applyUnchanged();
            if (random.nextBoolean()) { // the first apply adds the hosts
                site = untouched;
            }
            live(random);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("-Dkha.adoption.first=" + seed + " " + edits + ": " + e.getMessage(), e);
        }
    }

    private void live(SplittableRandom random) {
        try (var kha = Built.kha(site.fleet)) {
            grow(kha, random);
            site.edit(c -> c.kubernetes("1.36.4"));
            apply("the upgrade", kha, kha.plan(site.definition));
            site.fleet.advance(Duration.ofDays(350));
            apply("the renewal", kha, kha.planRenewal(site.definition));
            site.backUp(to -> kha.backup(site.definition, to));
            if (random.nextBoolean()) { // the only host that had the master's edits from the start
                site.lose(CrossingSite.host("m1"));
                site.forget(CrossingSite.named("m1"));
                site.addMaster();
                // The new master is like the masters that are left.
                edits.stream()
                        .filter(edit -> excused.containsAll(List.of(edit + " on m2", edit + " on m3")))
                        .forEach(edit -> excused.add(edit + " on m4"));
            }
            apply("the restore", kha, CrossingCommand.RESTORE.plan().apply(kha, site));
            requireDone(kha);
        }
    }

    private List<SimulatedHost> hosts() {
        return site.definition.hosts().stream()
                .map(host -> site.fleet.host(host.name()))
                .toList();
    }

    private void edit() {
        FleetParts.of(site.fleet)
                .changing(() -> edits.forEach(
                        edit -> hosts().stream().filter(edit::concerns).forEach(edit.make())));
        hosts().forEach(site.fleet::crash);
        hosts().forEach(site.fleet::boot);
        requireEdits("the edits", "");
    }

    private void applyUnchanged() {
        var running = running();
        var launches = launches();
        var paths = hosts().stream().map(host -> host.snapshot().keySet()).toList();
        try (var kha = Built.kha(site.fleet)) {
            var plan = kha.plan(site.definition);
            assertEquals(List.of(), plan.destroys());
            CrossingWitness.apply(kha, plan.orThrow(), site, (_, _) -> {}).orThrow();
        }
        assertEquals(running, running(), "the first apply restarts pods");
        assertEquals(launches, launches(), "the first apply restarts units");
        for (int i = 0; i < paths.size(); i++) {
            var gone = new TreeSet<>(paths.get(i));
            gone.removeAll(hosts().get(i).snapshot().keySet());
            assertEquals(Set.of(), gone, "the first apply deletes files of " + hosts().get(i));
        }
        requireEdits("the first apply", "");
    }

    /** The pods, and the manifests whose change makes a kubelet restart one. */
    private List<String> running() {
        var pods = new ArrayList<String>();
        Json.read(site.fleet.ask("GET", "/api/v1/pods", "", "").body())
                .path("items")
                .forEach(pod -> pods.add(pod.at("/metadata/name") + " " + pod.at("/metadata/uid")));
        hosts().forEach(host -> host.below("/etc/kubernetes/manifests").forEach(path -> pods.add(host.text(path))));
        return pods;
    }

    /** Each start of a unit makes a new object. */
    private List<String> launches() {
        return hosts().stream()
                .flatMap(host -> HostParts.of(host).units.started().stream()
                        .filter(unit -> !unit.name().equals("kha-snapshot.timer")) // the apply adds it
                        .map(unit -> host + " " + unit.name() + " " + System.identityHashCode(unit)))
                .toList();
    }

    private void grow(Kha kha, SplittableRandom random) {
        site.edit(c -> c.endpoint(random.nextBoolean() ? Endpoint.vip("10.0.0.80") : Endpoint.nodeProxy()));
        site.addMaster();
        site.addMaster();
        site.addWorker();
        apply("the new hosts", kha, kha.plan(site.definition));
        var without = site.copy();
        without.switchOff(CrossingSite.host("m1"));
        for (var host : CrossingSite.without(site.definition.hosts(), CrossingSite.named("m1"))) {
            var node = without.fleet.host(host.name());
            var server = Json.read(node.text("/etc/kubernetes/kubelet.conf")).at("/clusters/0/cluster/server");
            var reached =
                    ApiServers.in(without.fleet).at(node, server.asString().replace("https://", ""));
            assertTrue(reached.isPresent(), host + " needs the first master");
        }
    }

    private void apply(String what, Kha kha, Plan plan) {
        assertEquals(List.of(), plan.errors(), what);
        CrossingWitness.apply(kha, plan, site, (_, _) -> {}).orThrow();
        requireEdits(what, plan.problems() + " " + plan.destroys());
    }

    private void requireEdits(String after, String said) {
        var lacking = new ArrayList<String>();
        for (var edit : edits) {
            var named = !edit.excuse().isEmpty()
                    && Pattern.compile(edit.excuse()).matcher(said).find();
            hosts().stream()
                    .filter(host -> edit.concerns(host) && !edit.holds().test(host))
                    .map(host -> edit + " on " + host)
                    .forEach((named ? excused : lacking)::add);
        }
        lacking.removeAll(excused);
        assertEquals(List.of(), lacking, () -> "missing after " + after + ", whose plan said " + said);
    }

    private void requireDone(Kha kha) {
        var again = kha.plan(site.definition);
        assertTrue(again.isUpToDate(), again::diff);
        var report = kha.verify(site.definition);
        assertTrue(report.diagnostics().stream().noneMatch(Diagnostic::isError), report::toString);
        CrossingTruth.requireAsDefined(site);
    }
}
