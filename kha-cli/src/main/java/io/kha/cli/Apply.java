package io.kha.cli;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.MaintenanceWindow;
import io.kha.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "apply",
        description = "Builds, changes or upgrades the cluster to match the definition.",
        footer = {"%nExamples:", "  kha apply", "  kha apply plan.json --yes", "  kha apply --approve DIGEST"})
final class Apply extends ChangingCommand {
    @Mixin
    private Absent absent = new Absent();

    @Parameters(
            arity = "0..1",
            paramLabel = "PLAN",
            description = "A saved plan. kha makes only the changes that this plan shows.")
    private @Nullable Path saved;

    @Option(
            names = "--window",
            paramLabel = "FROM-UNTIL",
            description =
                    "A maintenance window: start work on a node only in these hours, such as 22:00-04:00 or '22:00-04:00 Europe/Berlin'. Exits with 2 if work remains.")
    private @Nullable String window;

    @Override
    Cancellation cancellation() {
        return window == null
                ? Cancellation.create()
                : Cancellation.outside(MaintenanceWindow.parse(window, ZoneId.systemDefault()));
    }

    @Override
    void checkOptions() throws IOException {
        super.checkOptions();
        cancellation(); // a wrong window is told before any host is asked
        if (saved != null && saved.toString().matches(".*\\.ya?ml")) {
            throw Refusals.of(
                    ErrorCode.INVALID_CALL,
                    "a saved plan was expected, not " + saved,
                    Refusals.run("for a definition", "apply", "--file " + saved));
        }
    }

    @Override
    boolean needsCluster() {
        return false;
    }

    @Override
    List<Cluster> stages(Kha kha, Cluster cluster) {
        return saved == null ? stagesAfterRefusal(kha, cluster) : List.of(cluster);
    }

    @Override
    Plan planStage(Kha kha, Cluster stage) {
        return kha.planStage(stage, absent.hosts());
    }

    @Override
    void suggestNext(Plan applied) {
        if (applied.revision() == 0) {
            next("get a kubeconfig for kubectl", "kubeconfig", applied.cluster().name() + ".conf");
        } else {
            super.suggestNext(applied);
        }
    }

    @Override
    Plan plan(Kha kha, Cluster cluster) {
        if (saved != null && !absent.hosts().names().isEmpty()) {
            throw ErrorCode.INVALID_CALL.exception(
                    "absent hosts cannot be named with a saved plan, because the plan already lists them",
                    "give --absent to kha plan");
        }
        return saved == null ? kha.plan(cluster, absent.hosts()) : Plan.read(cluster, saved);
    }
}
