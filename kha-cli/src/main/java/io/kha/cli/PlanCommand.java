package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "plan",
        description = "Shows what an apply would change. Changes nothing.",
        footer = {"%nExamples:", "  kha plan --diff", "  kha plan --out plan.json"})
final class PlanCommand extends ClusterCommand {
    @Mixin
    private Absent absent = new Absent();

    @Option(names = "--diff", description = "Show every change, and not only the steps.")
    private boolean diff;

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "Save the plan, for kha apply FILE.")
    private @Nullable Path out;

    @Override
    boolean needsCluster() {
        return false;
    }

    @Override
    void checkOptions() throws IOException {
        if (out != null) {
            requireReplaceable(out, "{\"format\":");
        }
    }

    @Override
    int run(Kha kha, Cluster cluster) throws IOException {
        var plan = kha.plan(cluster, absent.names());
        // A saved plan stays refused: its apply would succeed without reaching the definition's version.
        var stages = plan.errors().isEmpty() || out != null ? List.of(cluster) : kha.stages(cluster);
        if (stages.size() > 1) {
            announce(stages, 0);
            plan = kha.plan(stages.get(0), absent.names());
        }
        verbatim(shown(plan, diff), json() ? plan.toJson() : ""); // as it is saved, without a mark
        if (out != null) { // also one with errors, so that no earlier plan stays in its place
            Files.writeString(out, plan.toJson());
        }
        if (!plan.errors().isEmpty()) {
            return Main.FAILED;
        }
        return plan.isUpToDate() && stages.size() == 1 ? Main.DONE : Main.DIFFERS;
    }
}
