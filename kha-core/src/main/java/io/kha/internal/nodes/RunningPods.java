package io.kha.internal.nodes;

import io.kha.internal.util.Matches;
import io.kha.internal.util.Resources;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.regex.Pattern;

/**
 * The static pods in which a master's control plane runs. The kubelet names such a pod by a hash of its manifest, and gives that hash to
 * the pod's copy in the API.
 */
public final class RunningPods {
    /** The annotation that has the hash in the API. */
    public static final String HASH = "kubernetes.io/config.mirror";

    /** The name that follows the script in both reads. */
    public static final String NAME = "running-pods";

    /** Prints a line for each component that runs: its name, and its pod's UID. */
    private static final String SCRIPT =
            String.join("\n", Resources.lines(RunningPods.class, "/io/kha/internal/render/scripts/static-pods.sh"))
                    + """

        for each in kube-apiserver kube-controller-manager kube-scheduler; do
          ! pod=$(static_pod $each) || echo "$each pods/${pod#* }/"
        done""";

    /** Is read with all else of a master, and again after kha has replaced a pod there. */
    public static final Read.Command READ = Read.passing("sh", "-c", SCRIPT, NAME);

    /** No step announces this one, so the host is asked when a decision first needs it. */
    public static final Read.Command NOW = Read.passing("sh", "-c", SCRIPT, NAME, "now");

    private RunningPods() {}

    /** Whether a program now runs in another pod than the one with this hash. The first answer may be older than the API's. */
    public static boolean isFormer(Seen master, String program, String hash) {
        return runsInAnother(master, READ, program, hash) && runsInAnother(master, NOW, program, hash);
    }

    private static boolean runsInAnother(Seen master, Read.Command read, String program, String hash) {
        var process = Pattern.compile(program + " pods/(\\w+)/");
        var hashes = Matches.of(process, master.get(read).out()).toList();
        return !hashes.isEmpty() && !hashes.contains(hash);
    }
}
