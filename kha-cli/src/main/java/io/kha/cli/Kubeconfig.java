package io.kha.cli;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Kha;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "kubeconfig",
        description = "Writes a kubeconfig file, or merges the cluster into an existing one.",
        footer = {
            "%nExamples:",
            "  kha kubeconfig ~/.kube/config",
            "  kha kubeconfig ada.conf --for ada --group developers --hours 8"
        })
final class Kubeconfig extends ClusterCommand {
    /** Begins the file of a simulated cluster. kubectl and kha drop the comment when they add a real cluster. */
    private static final String SIMULATED = "# For simulated hosts, which only kha can reach.\n";

    @Parameters(paramLabel = "OUTPUT_FILE", description = "The kubeconfig file to write, or - for standard output.")
    private Path target = Path.of("");

    @ArgGroup(exclusive = false)
    private @Nullable Person person;

    static final class Person {
        @Option(
                names = "--for",
                required = true,
                paramLabel = "NAME",
                description = "Issue the kubeconfig for this user. Default: an administrator, for a year.")
        private String name = "";

        @Option(names = "--group", paramLabel = "NAME", description = "With --for, a Kubernetes group of the user.")
        private List<String> groups = new ArrayList<>();

        @Option(
                names = "--hours",
                paramLabel = "N",
                description = "With --for, the hours until the certificate expires. Default: 24.")
        private int hours = 24;
    }

    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    int run(Kha kha, Cluster cluster) throws IOException {
        boolean real = !isSimulated();
        if (!real && !BackupKey.isStream(target) && Files.exists(target) && !isForSimulatedHosts()) {
            throw ErrorCode.LOCAL_IO.exception(
                    target + " exists, and a simulated cluster must not replace a real one there", "name a new file");
        }
        var access = person == null
                ? kha.access(cluster)
                : kha.access(
                        cluster, person.name, Duration.ofHours(person.hours), person.groups.toArray(String[]::new));
        if (!real && cluster.pki().clusterCa().isPresent()) {
            var warning = Diagnostic.warning(
                    target.toString(),
                    "this kubeconfig works on the real cluster too. The CA in the definition signed it, and simulated keys are not secret",
                    "delete the kubeconfig");
            terminal().warn(coded(ErrorCode.CERTIFICATE_PROBLEM, List.of(warning)));
        }
        if (BackupKey.isStream(target)) {
            var text = access.kubeconfig().revealText();
            printFile(text, Map.of("kubeconfig", text));
            return Main.DONE;
        }
        var warnings = new ArrayList<Diagnostic>();
        var context = access.writeTo(target, warnings::add);
        if (!real) {
            Files.writeString(target, SIMULATED + Files.readString(target));
        }
        terminal().warn(coded(ErrorCode.CERTIFICATE_PROBLEM, warnings));
        verbatim(
                "Wrote " + target
                        + (real
                                ? ". Try:\n  kubectl --kubeconfig " + target + " --context " + context + " get nodes"
                                : ". kubectl cannot reach simulated hosts; kha status shows the nodes."),
                Map.of(
                        "file",
                        target.toString(),
                        "context",
                        context,
                        "problems",
                        coded(ErrorCode.CERTIFICATE_PROBLEM, warnings)));
        return Main.DONE;
    }

    private boolean isForSimulatedHosts() throws IOException {
        if (!Files.isRegularFile(target)) {
            return false;
        }
        try (var in = Files.newInputStream(target)) {
            return SIMULATED.equals(new String(in.readNBytes(SIMULATED.length()), StandardCharsets.UTF_8));
        }
    }
}
