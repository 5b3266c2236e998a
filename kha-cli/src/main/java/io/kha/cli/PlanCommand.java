package io.kha.cli;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "plan",
        description = "Shows what an apply would change (a dry run).",
        footer = {"%nExamples:", "  kha plan --diff", "  kha plan --out plan.json"})
final class PlanCommand extends ClusterCommand {
    @Mixin
    private Absent absent = new Absent();

    @Option(names = "--diff", description = "Show every step and every change.")
    private boolean diff;

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "Save the plan to a file, for kha apply FILE. To print JSON, use --json.")
    private @Nullable Path out;

    @Override
    boolean needsCluster() {
        return false;
    }

    @Override
    void checkOptions() throws IOException {
        if (out != null) {
            if (out.toString().matches("json|yaml|wide|text")) {
                throw Refusals.of(
                        ErrorCode.INVALID_CALL,
                        "-o names a file for the saved plan, not an output format",
                        Refusals.run("to print JSON", "plan", "--json"),
                        Refusals.run("to save the plan under this name", "plan", "--out ./" + out));
            }
            requireReplaceable(out, "{\"format\":");
        }
    }

    @Override
    int run(Kha kha, Cluster cluster) throws IOException {
        var plan = kha.plan(cluster, absent.hosts());
        // A saved plan stays refused: its apply would succeed without reaching the definition's version.
        var stages = plan.errors().isEmpty() || out != null || missesHost(plan)
                ? List.of(cluster)
                : stagesAfterRefusal(kha, cluster);
        if (stages.size() > 1) {
            announce(stages, 0);
            plan = kha.plan(stages.getFirst(), absent.hosts());
        }
        verbatim(shown(plan, diff), json() ? plan.toJson() : ""); // as it is saved, without a mark
        if (out != null) { // also one with errors, so that no earlier plan stays in its place
            save(plan, out);
        }
        if (!plan.errors().isEmpty()) {
            explainRefusal(plan);
            return Main.FAILED;
        }
        if (!plan.isEmpty()) {
            var arguments = out != null
                    ? Stream.of(out.toString())
                    : absent.hosts().names().stream().flatMap(host -> Stream.of("--absent", host));
            next(
                    "make these changes",
                    Stream.concat(Stream.of("apply"), arguments).toArray(String[]::new));
        }
        return plan.isUpToDate() && stages.size() == 1 ? Main.DONE : Main.DIFFERS;
    }

    /** A new file is for its owner alone, because a plan shows the hosts' configuration. */
    private static void save(Plan plan, Path file) throws IOException {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)
                && file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        Files.writeString(file, plan.toJson());
    }

    /** Then the plan of a stage would be refused too, after further waits for that host, or further logins. */
    private static boolean missesHost(Plan plan) {
        return plan.errors().stream()
                .map(Diagnostic::code)
                .anyMatch(List.of(ErrorCode.HOST_UNREACHABLE, ErrorCode.AUTHENTICATION_FAILED)::contains);
    }
}
