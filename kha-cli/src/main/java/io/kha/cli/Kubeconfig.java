package io.kha.cli;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Problem;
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
        description = "Writes a kubeconfig to a file, or adds it to the one that is there.",
        footer = {
            "%nExamples:",
            "  kha kubeconfig ~/.kube/config",
            "  kha kubeconfig ada.conf --for ada --group developers --hours 8"
        })
final class Kubeconfig extends ClusterCommand {
    @Parameters(paramLabel = "KUBECONFIG", description = "The file to write, or - for standard output.")
    private Path target = Path.of("");

    @ArgGroup(exclusive = false)
    private @Nullable Person person;

    static final class Person {
        @Option(
                names = "--for",
                required = true,
                paramLabel = "NAME",
                description = "Make one for this person, and not for an administrator.")
        private String name = "";

        @Option(names = "--group", paramLabel = "NAME", description = "A group of the person.")
        private List<String> groups = new ArrayList<>();

        @Option(names = "--hours", paramLabel = "N", description = "How long it is valid. Default: 24.")
        private int hours = 24;
    }

    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    int run(Kha kha, Cluster cluster) {
        boolean real = !isSimulated();
        if (!real && !BackupKey.isStream(target) && Files.exists(target)) {
            throw new KhaException(
                    ErrorCode.LOCAL_IO,
                    target + " exists, and a simulated cluster must not replace a real one there: name a new file");
        }
        var access = person == null
                ? kha.access(cluster)
                : kha.access(
                        cluster, person.name, Duration.ofHours(person.hours), person.groups.toArray(String[]::new));
        if (!real && cluster.pki().clusterCa().isPresent()) {
            terminal()
                    .err()
                    .println(terminal()
                            .shown("warning: the definition's own authority has signed this kubeconfig,"
                                    + " so it works on the real cluster too. Its key is not secret: delete it"));
        }
        if (BackupKey.isStream(target)) {
            var text = access.kubeconfig().revealText();
            printFile(text, Map.of("kubeconfig", text));
            return Main.DONE;
        }
        var warnings = new ArrayList<Problem>();
        var context = access.writeTo(target, warnings::add);
        warnings.forEach(warning -> people().println(terminal().shown(warning).stripTrailing()));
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
}
