package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Health;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;

/**
 * Three masters in the layout of {@code kha init}, on which verify's verdict is put to the test. The definition is in the lab's state, so
 * each stage can run in a process of its own. The tests' pods name their nodes, so the lab needs no worker.
 */
abstract class JudgedCluster extends InStages {
    static final String FIRST = "master-1";
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String SHELL = "export KUBECONFIG=/etc/kubernetes/admin.conf\n";

    private final Path definition = Path.of(lab.get("LAB_STATE"), "judged.yaml");
    private LabSite site;
    private boolean buildHasBegun;

    /** Fills the site, and takes a kha with the timeouts that users have. */
    @BeforeAll
    void prepare() throws IOException {
        site = new LabSite(lab.get("LAB_VERSION"), lab.get("KHA_LAB_UPGRADES"));
        kha.close();
        kha = Kha.over(lab.ssh());
    }

    @Override
    boolean goesOnAfterAFailure() {
        return true;
    }

    /** The definition of the build. */
    Cluster first() throws IOException {
        return ClusterLife.ofInit(site.lines())
                .with(c -> c.kubernetes(lab.get("LAB_VERSION"))
                        .masters(cluster.masters())
                        .workers(cluster.workers())
                        .network(cluster.network())
                        .images(i -> i.mirror("kha.lab", site.get("LAB_REGISTRY"))));
    }

    /** The cluster's definition. If there is none, the cluster is built first. */
    Cluster now() throws IOException {
        if (!Files.exists(definition)) {
            assertFalse(buildHasBegun, "the build has failed");
            buildHasBegun = true;
            var first = first();
            applied(kha.plan(first));
            Files.writeString(definition, Definition.toYaml(first));
        }
        return Definition.read(definition);
    }

    /** Plans a definition, and keeps it for the later stages unless it is refused. */
    Plan define(Cluster wanted) throws IOException {
        var plan = kha.plan(wanted);
        assertEquals(List.of(), plan.errors());
        Files.writeString(definition, Definition.toYaml(wanted));
        return plan;
    }

    static Plan shown(Plan plan) {
        System.out.print(plan.summary());
        return confirmed(plan);
    }

    void applied(Plan plan) {
        kha.apply(shown(plan), Progress.console()).orThrow();
    }

    /** Runs a script on a master, where kubectl is the administrator's. The first command that fails ends it and the stage. */
    String on(String master, String commands) {
        return script.ssh(master, SHELL + "set -e -o pipefail\n" + commands);
    }

    /** Waits until a condition of the shell holds on a master, and returns what it has printed. */
    String await(String what, String master, String condition) {
        var said = new StringBuilder();
        eventually(what, PATIENCE, () -> {
            var answer = script.attempt(master, SHELL + "{ " + condition + "\n} && echo HOLDS")
                    .strip();
            if (!answer.endsWith("HOLDS")) {
                pause(Duration.ofSeconds(1));
                return master + " says: " + answer;
            }
            said.append(answer, 0, answer.length() - "HOLDS".length());
            return "";
        });
        return said.toString().strip();
    }

    /** The end of a command that reads these lines. */
    static String input(String lines) {
        return " <<'END'\n" + lines + "END";
    }

    static Health.State state(Report report) {
        return report.health().orElseThrow().state();
    }

    static boolean saysHealthy(Report report) {
        return report.healthy() && state(report) == Health.State.HEALTHY;
    }

    /** Verifies until the cluster is healthy or the time is up, and returns the last report. */
    Report settled(Duration limit) throws IOException {
        var defined = now();
        var end = Instant.now().plus(limit);
        var report = kha.verify(defined);
        while (!saysHealthy(report) && Instant.now().isBefore(end)) {
            System.out.println("    not yet: " + report.health().orElseThrow());
            pause(Duration.ofSeconds(3));
            report = kha.verify(defined);
        }
        System.out.println(report);
        return report;
    }

    void expectHealthy() throws IOException {
        expect(saysHealthy(settled(PATIENCE)), "the cluster is healthy at the end");
    }
}
