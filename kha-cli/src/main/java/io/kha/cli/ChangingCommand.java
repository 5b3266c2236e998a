package io.kha.cli;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Loss;
import io.kha.Messages;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.RunEvent;
import io.kha.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that makes a plan, shows it, asks, and applies it. */
abstract class ChangingCommand extends ClusterCommand {
    @Mixin
    private Approval approval = new Approval();

    @Option(
            names = "--approve",
            paramLabel = "DIGEST",
            description = "Like --yes, but only for the plan with this digest. kha refuses any other plan.")
    private @Nullable String digest;

    @Option(
            names = "--accept-loss",
            paramLabel = "KIND",
            split = ",",
            description =
                    "Kinds of loss that --yes may approve: empty-dir, pod, file, object, object-data, change-by-hand, add-on.")
    private List<String> accepted = new ArrayList<>();

    @Option(names = "--diff", description = "Show every step and every change.")
    private boolean diff;

    @Option(names = "--html", paramLabel = "FILE", description = "Write an HTML timeline of the work on each host.")
    private @Nullable Path page;

    @Option(
            names = "--reconnect-timeout",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            description = "How long to wait for a lost connection while applying. Default: 120.")
    private int reconnectSeconds = 120;

    private Timeline timeline = Timeline.create();

    /** Whether a further stage follows the one that is applied. */
    private boolean goesOn;

    private boolean betweenStages;
    private int earlierChanges;
    private final Set<String> changedHosts = new TreeSet<>();

    abstract Plan plan(Kha kha, Cluster cluster) throws IOException;

    /** The definitions that lead to one whose own plan is refused. */
    List<Cluster> stages(Kha kha, Cluster cluster) {
        return List.of(cluster);
    }

    /** Plans a stage after the first, which waits for a lost network as an apply does. */
    Plan planStage(Kha kha, Cluster stage) {
        return kha.planStage(stage);
    }

    /** Names the command that follows this plan's apply. */
    void suggestNext(Plan applied) {
        if (applied.diagnostics().stream()
                .anyMatch(it -> it.code().equals(ErrorCode.UNFINISHED_WORK)
                        && it.where().equals("restore"))) {
            next("apply the changes that the restore skipped", "apply");
        } else {
            next("check the cluster's health", "verify");
        }
    }

    /** What to run for hosts that the plan left out. */
    String onceBack() {
        return "`kha plan` to see what remains";
    }

    Cancellation cancellation() {
        return Cancellation.create();
    }

    @Override
    final Kha.Builder configure(Kha.Builder options) {
        return options.reconnectTimeout(Duration.ofSeconds(reconnectSeconds));
    }

    @Override
    void checkOptions() throws IOException {
        if (reconnectSeconds < 0) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL, "--reconnect-timeout must be 0 or more seconds, not " + reconnectSeconds);
        }
        if (digest != null && !digest.strip().matches("\\p{XDigit}{64}")) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL, "--approve needs all 64 hexadecimal digits of the approved plan's digest");
        }
        Loss.accepting(accepted); // a wrong kind is refused before any host is asked
        if (page != null) {
            requireReplaceable(page, "<!doctypehtml");
        }
    }

    @Override
    final void heard(RunEvent event) {
        if (applying && page != null) {
            timeline.accept(event);
        } else if (!applying && event.event() instanceof Event.Waiting) {
            terminal().err().println(event.event());
        } else if (betweenStages) {
            terminal().warn(event.event());
        }
    }

    @Override
    final boolean applies() {
        return true;
    }

    @Override
    final int run(Kha kha, Cluster cluster) throws IOException {
        if (isSimulated()) {
            timeline = Timeline.simulated();
        }
        var plan = plan(kha, cluster);
        // Stages cannot mend a refused login, and looking for them would repeat it.
        boolean mayHaveStages =
                plan.errors().stream().anyMatch(it -> !it.code().equals(ErrorCode.AUTHENTICATION_FAILED));
        var stages = mayHaveStages ? stages(kha, cluster) : List.of(cluster);
        if (stages.size() == 1) {
            return apply(kha, plan);
        }
        int exit = Main.DONE;
        for (int i = 0; i < stages.size() && exit == Main.DONE; i++) {
            announce(stages, i);
            applying = false;
            goesOn = i + 1 < stages.size();
            try {
                betweenStages = i > 0;
                var next = betweenStages ? planStage(kha, stages.get(i)) : plan(kha, stages.get(i));
                betweenStages = false;
                exit = apply(kha, next);
            } catch (KhaException e) {
                if (i > 0) { // its message may say that nothing was changed
                    terminal()
                            .err()
                            .println("\nThe stage of " + stages.get(i - 1).kubernetes()
                                    + " is applied, and kha apply continues from there. In this stage:");
                }
                throw e;
            }
        }
        return exit;
    }

    private int apply(Kha kha, Plan plan) throws IOException {
        try {
            plan.orThrow();
        } catch (KhaException e) {
            var diagnostics = Stream.concat(e.diagnostics().stream(), plan.diagnostics().stream());
            var refusal = new KhaException(diagnostics.distinct().toList(), "the plan has errors", null).toMap();
            refusal.putAll(Map.of("outcome", "refused", "changes", earlierChanges, "problems", plan.problems()));
            result(plan.summary(), refusal);
            explainRefusal(plan);
            return Main.FAILED;
        }
        if (plan.isEmpty() || plan.isForAnotherDefinition()) { // nothing to approve
            if (digest != null && plan.saved()) {
                plan.requireDigest(digest);
            }
            // A saved plan fails if the hosts need something by now, and the history may lack the definition.
            var outcome = kha.apply(plan, terminal()::warn);
            boolean done = outcome instanceof Outcome.Applied;
            report(done || (!plan.saved() && !plan.postponed().isEmpty()) ? plan.summary() : text(outcome), outcome);
            return exit(outcome);
        }
        if (plan.saved()) {
            people().println(
                            "This is the plan as it was saved. kha checks the hosts only when the apply starts.\nIt skips finished steps, and refuses the plan if it is out of date or a needed host is down.");
        }
        people().print(shown(plan, diff));
        if (digest != null) {
            plan.requireDigest(digest);
        }
        var approved = approval.require(terminal(), plan, digest != null, accepted);
        return Interruption.cancels(terminal().err(), cancellation(), cancellation -> {
            var progress = json() || log.verbose || sshMayAsk() || !System.out.equals(people())
                    ? Progress.to(people())
                    : Progress.console(terminal().window().columns());
            applying = true;
            var outcome = kha.apply(approved, progress, cancellation);
            if (plan.saved() && outcome instanceof Outcome.Applied applied && applied.changes() == 0) {
                people().println("All steps of this plan were already done, so nothing was changed.");
            }
            report(text(outcome) + (outcome instanceof Outcome.Applied done ? rest(plan, done) : ""), outcome);
            plan.steps().forEach(step -> changedHosts.add(step.host())); // for the document of a later stage
            if (!goesOn && outcome instanceof Outcome.Applied) {
                suggestNext(plan);
            }
            return exit(outcome);
        });
    }

    /** Explains why an apply made fewer changes than planned, and names the hosts that it left out. */
    private String rest(Plan plan, Outcome.Applied applied) {
        int spared = plan.changes() - applied.changes();
        var hosts = plan.cluster().hosts().stream().map(Host::name).toList();
        var absent = plan.diagnostics().stream()
                .filter(it -> it.code().equals(ErrorCode.HOST_LEFT_OUT))
                .map(Diagnostic::where)
                .filter(hosts::contains)
                .distinct()
                .toList();
        var fewer = "; " + spared + " of the " + plan.changes() + " planned " + (spared == 1 ? "was" : "were")
                + " not needed";
        var remaining = "\nThe plan left out " + String.join(", ", absent) + ". When "
                + (absent.size() == 1 ? "the host is" : "the hosts are") + " back, run " + onceBack() + ".";
        return (spared > 0 ? fewer : "") + (absent.isEmpty() ? "" : remaining);
    }

    private String text(Outcome outcome) {
        return log.verbose ? outcome.toString() : Messages.of(outcome);
    }

    private static int exit(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied _ -> Main.DONE;
            case Outcome.Postponed _ -> Main.DIFFERS;
            case Outcome.Failed _, Outcome.Cancelled _ -> Main.FAILED;
        };
    }

    /** All stages together give one document. */
    private void report(Object text, Outcome outcome) {
        if (goesOn && outcome instanceof Outcome.Applied applied) {
            earlierChanges += applied.changes();
            people().println(terminal().shown(text).stripTrailing() + "\n");
        } else if (!json()) {
            result(text, outcome);
        } else {
            var document = outcome.toMap();
            if (outcome instanceof Outcome.Stopped stopped) {
                changedHosts.addAll(stopped.changedHosts());
            }
            document.put("changes", earlierChanges + outcome.changes());
            document.replace("changedHosts", List.copyOf(changedHosts));
            result(text, document);
            if (outcome instanceof Outcome.Failed) {
                terminal().err().println(terminal().shown(text));
            }
        }
        if (page != null) {
            try {
                Files.writeString(page, timeline.toHtml(outcome));
            } catch (IOException e) { // the exit code speaks of the cluster
                terminal().err().println("The page " + page + " could not be written: " + e.getMessage());
            }
        }
    }
}
