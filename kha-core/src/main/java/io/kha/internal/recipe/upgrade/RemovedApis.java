package io.kha.internal.recipe.upgrade;

import io.kha.Diagnostic;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns before an upgrade of APIs that are in use and that the new version no longer has. No refusal: Kubernetes' own controllers use such
 * APIs too, and an apiserver remembers each use until it restarts.
 */
public final class RemovedApis {
    private RemovedApis() {}

    static List<Read.Api> reads(Fleet fleet) {
        return Apiservers.existing(fleet).stream()
                .map(master -> new Read.Api(Names.apiserver(master, fleet.cluster()) + "/metrics"))
                .toList();
    }

    /** Uses what {@link MaintenanceAllowed} has read, and reads nothing itself. */
    public static List<Diagnostic> warnings(Fleet fleet) {
        var release = "1." + fleet.cluster().kubernetes().minor();
        try {
            var used = reads(fleet).stream()
                    .flatMap(read -> used(fleet.seen(Fleet.API).get(read).body(), release))
                    .collect(Collectors.toCollection(TreeSet::new));
            return used.isEmpty()
                    ? List.of()
                    : List.of(
                            Diagnostic.warning(
                                    fleet.cluster().name(),
                                    "these APIs are in use, and Kubernetes " + release + " no longer has them: "
                                            + String.join(", ", used),
                                    "move your clients and manifests to newer versions before the apply; the audit log names the clients"));
        } catch (UnknownRead _) {
            return List.of(); // no upgrade
        }
    }

    /** The APIs in an apiserver's metrics that a release removes. */
    static Stream<String> used(String metrics, String release) {
        return metrics.lines()
                .filter(line -> line.startsWith("apiserver_requested_deprecated_apis{")
                        && label(line, "removed_release").equals(release))
                .map(line -> label(line, "resource") + " of " + label(line, "group") + "/" + label(line, "version"));
    }

    private static String label(String line, String name) {
        var found = Pattern.compile("[{,]" + name + "=\"([^\"]*)").matcher(line);
        return found.find() ? found.group(1) : "";
    }
}
