package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.*;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kha;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.step.BuiltInCheck;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Check;
import io.kha.step.Recipe;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What becomes of checks that do not work themselves. */
class VerifierTest {
    private final Bench bench = new Bench();

    private record Given(
            String id,
            Function<Cluster, Collection<Host>> places,
            Function<Scope, List<Read<?>>> asks,
            Function<Fleet, List<Diagnostic>> finds)
            implements BuiltInCheck {
        @Override
        public Collection<Host> hosts(Cluster cluster) {
            return places.apply(cluster);
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return asks.apply(scope);
        }

        @Override
        public List<Diagnostic> findings(Fleet fleet) {
            return finds.apply(fleet);
        }
    }

    private static final class Forbidden extends NamedCheck implements ClassifyingCheck {
        private final Diagnostic finding;

        Forbidden(Diagnostic finding) {
            super(finding.check(), Cluster::hosts);
            this.finding = finding;
        }

        @Override
        public List<Finding> classified(Fleet fleet) {
            return List.of(new Finding(finding, Kind.NONE, "status 403"));
        }
    }

    private static <T> List<T> broken(Object unused) {
        throw new IllegalStateException("broken\u001b[31m");
    }

    private static Check good(String id) {
        return new Given(
                id,
                Cluster::hosts,
                _ -> List.of(Read.text("/opt/a")),
                _ -> List.of(Diagnostic.finding(Diagnostic.Severity.WARNING, id, "", "found", "none")));
    }

    @Test
    void aCheckThatThrowsIsAFindingAndTheOthersAreMade() {
        var number = new int[1];
        Function<String, Check> asking = id -> new Given(id, Cluster::hosts, _ -> List.of(), fleet -> {
            fleet.seen(bench.cluster.host("m1")).get(Read.text("/opt/" + number[0]++));
            return List.of();
        });
        var checks = List.of(
                good("own/first"),
                new Given("own/hosts", VerifierTest::broken, _ -> List.of(), _ -> List.of()),
                new Given("own/reads", Cluster::hosts, VerifierTest::broken, _ -> List.of()),
                new Given("own/findings", Cluster::hosts, _ -> List.of(), VerifierTest::broken),
                // A check in this package counts as kha's, which gets more rounds for each master. A mock is a user's.
                mock(Check.class, delegatesTo(asking.apply("own/asking"))),
                asking.apply("own/built-in"),
                new Given("own/place", Cluster::hosts, _ -> List.of(new Read.Api("/x")), _ -> List.of()),
                good("own/last"));
        try (var kha = Kha.over(bench.fleet, o -> {
            o.executor(Runnable::run).recipe(Recipe.of(List.of()));
            checks.forEach(o::check);
        })) {
            var report = kha.verify(bench.cluster);
            var own = report.findings().stream()
                    .filter(f -> f.check().startsWith("own/"))
                    .map(f -> f.severity() + " " + f.check() + " " + f.what())
                    .toList();
            var broke = " the check itself failed: java.lang.IllegalStateException: broken\\u001b[31m";
            assertEquals(
                    List.of(
                            "ERROR own/hosts" + broke,
                            "ERROR own/reads" + broke,
                            "ERROR own/place the check itself failed: java.lang.IllegalArgumentException: the check reads a"
                                    + " Kubernetes object from the host m1: /x: read Kubernetes objects from Fleet.API, and"
                                    + " everything else from hosts",
                            "WARNING own/first found",
                            "ERROR own/findings" + broke,
                            "ERROR own/asking the Java code of this check still asks for more data from the cluster after 5 rounds",
                            "ERROR own/built-in the Java code of this check still asks for more data from the cluster after 35 rounds",
                            "WARNING own/last found"),
                    own);
            assertTrue(report.checks().contains("own/reads"));
        }
    }

    @Test
    void whatIsFoundOfASilentHostIsPartOfItsOneFinding() {
        bench.fleet.crash(bench.fleet.host("m1"));
        var check = new Given(
                "own/pods",
                _ -> List.of(),
                _ -> List.of(),
                _ -> bench.cluster.masters().stream()
                        .map(m -> Diagnostic.finding(
                                Diagnostic.Severity.ERROR, "own/pods", m.name(), "no pod", "look there"))
                        .toList());
        try (var kha = Kha.over(
                bench.fleet,
                o -> o.executor(Runnable::run).recipe(Recipe.of(List.of())).check(check))) {
            var remedies = kha.verify(bench.cluster).findings().stream()
                    .filter(f -> List.of("host/answers", "own/pods").contains(f.check()))
                    .map(f -> f.check() + " " + f.host() + ": " + f.remedy())
                    .toList();
            assertEquals(
                    List.of(
                            "host/answers m1: make m1 reachable, then verify again",
                            "own/pods m2: look there",
                            "own/pods m3: look there"),
                    remedies);
            var first = kha.verify(bench.cluster).findings().getFirst().what();
            assertTrue(
                    first.contains("this may also explain what these checks found: ")
                            && first.endsWith("own/pods (no pod)"),
                    first);
        }
    }

    @Test
    void bareHostsAreOnlyToldToApply() {
        try (var kha = Kha.over(bench.fleet, o -> o.executor(Runnable::run))) {
            var withFile = bench.cluster.with(c -> c.system(s -> s.file("/etc/motd", ConfigFile.text("Hello"))));
            var findings = kha.verify(withFile).findings();
            assertEquals(
                    List.of("apply a plan first"),
                    findings.stream()
                            .filter(f -> !f.check().equals("api/module"))
                            .map(Diagnostic::remedy)
                            .toList(),
                    findings::toString);
        }
    }

    @Test
    void oneCauseIsToldOnce() {
        bench.fleet.crash(bench.fleet.host("m1"));
        var checks = new ArrayList<Check>();
        for (var name : List.of("a", "b")) {
            checks.add(new Given("own/reads-" + name, Cluster::hosts, _ -> List.of(Read.text("/" + name)), fleet -> {
                fleet.seen(bench.cluster.host("m1")).text("/" + name);
                return List.of();
            }));
            var refused = Diagnostic.finding(
                    Diagnostic.Severity.ERROR, "own/asks-" + name, "", "GET /" + name + " answered 403", "log in");
            checks.add(new Forbidden(refused));
        }
        try (var kha = Kha.over(bench.fleet, o -> {
            o.executor(Runnable::run).recipe(Recipe.of(List.of()));
            checks.forEach(o::check);
        })) {
            assertEquals(
                    List.of("host/answers: own/reads-a, own/reads-b", "own/asks-a: own/asks-b"),
                    kha.verify(bench.cluster).findings().stream()
                            .filter(f -> f.toString().contains("own/"))
                            .map(f -> f.check() + f.what().replaceFirst(".*; so these checks could not run", ""))
                            .toList());
        }
    }
}
