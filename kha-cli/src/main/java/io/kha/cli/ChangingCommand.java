package io.kha.cli;

import io.kha.Cluster;
import io.kha.Event;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Progress;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that makes a plan, shows it, asks, and applies it. */
abstract class ChangingCommand extends ClusterCommand {
    @Mixin
    private Approval approval = new Approval();

    @Option(names = "--diff", description = "Show every change, and not only the steps.")
    private boolean diff;

    abstract Plan plan(Kha kha, Cluster cluster) throws IOException;

    @Override
    final int run(Kha kha, Cluster cluster) throws IOException {
        var plan = plan(kha, cluster);
        if (!plan.errors().isEmpty()) {
            result(
                    plan.summary(),
                    () -> document(Map.of("outcome", "refused", "changes", 0, "problems", plan.problems())));
            return Main.FAILED;
        }
        if (plan.isEmpty()) {
            // A saved plan fails if the hosts need something by now, and the history may lack the definition.
            var outcome = kha.apply(plan, event -> {
                if (event instanceof Event.Warned) {
                    terminal().err().println(event);
                }
            });
            boolean done = outcome instanceof Outcome.Applied;
            result(done ? plan.summary() : outcome, () -> document(fields(outcome)));
            return done ? Main.DONE : Main.FAILED;
        }
        if (plan.saved()) {
            people().println("The plan as it was saved. kha does only what is left of it, unless it is old:");
        }
        people().print(shown(plan, diff));
        approval.require(terminal(), cluster.name(), plan.isDestructive());
        return Interruption.cancels(terminal().err(), cancellation -> {
            var progress = json || !System.out.equals(people()) ? Progress.to(people()) : Progress.console();
            applying = true;
            var outcome = kha.apply(plan, progress, cancellation);
            if (plan.saved() && outcome instanceof Outcome.Applied applied && applied.changes() == 0) {
                people().println("Nothing of this plan was left: nothing was built, changed or destroyed now.");
            }
            result(outcome, () -> document(fields(outcome)));
            return outcome instanceof Outcome.Applied ? Main.DONE : Main.FAILED;
        });
    }

    private static Map<String, Object> fields(Outcome outcome) {
        return outcome.match(
                applied -> Map.of("outcome", "applied", "changes", applied.changes()),
                failed -> Map.of("outcome", "failed", "changes", failed.changes(), "failure", failed.failure()),
                cancelled -> Map.of("outcome", "cancelled", "changes", cancelled.changes()));
    }
}
