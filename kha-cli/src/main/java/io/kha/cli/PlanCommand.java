package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        verbatim(shown(plan, diff), plan::toJson);
        if (out != null) { // also one with errors, so that no earlier plan stays in its place
            Files.writeString(out, plan.toJson());
        }
        if (!plan.errors().isEmpty()) {
            return Main.FAILED;
        }
        return plan.isEmpty() ? Main.DONE : Main.DIFFERS;
    }
}
