package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.objects.Desired;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.List;
import java.util.Optional;

/** A Job that deletes itself has a record of its own: its path, and the digest of each content that it was started with. */
final class JobRuns {
    private JobRuns() {}

    private static String name(String path) {
        return "job-" + FoundObjects.key(path);
    }

    private static String note(String path) {
        return "record the runs of the Job " + Kinds.namespace(path) + path.substring(path.lastIndexOf('/'));
    }

    /** Empty if the Job is new, or an earlier version of kha has made it. */
    static Optional<List<String>> of(String path, Seen api) {
        return Optional.ofNullable(Records.all(api).get(name(path)));
    }

    /** The lines of a Job's record, or those that it counts as having. */
    static List<String> runs(Desired job, Seen api) {
        return of(job.path(), api).orElseGet(() -> presumed(job, api));
    }

    /**
     * Earlier versions of kha noted no runs. A Job that they have noted for an add-on counts as having run. That of a network or a cloud's
     * controller cannot be told from a new one, but they started it with each change of its manifest, so it bears another run.
     */
    private static List<String> presumed(Desired job, Seen api) {
        return !Records.installed(api).containsKey(Kinds.identity(job.path()))
                ? List.of(job.path())
                : List.of(
                        job.path(),
                        Doc.object(api, job.path()).map(Desired::digestOf).orElse(job.digest()));
    }

    static Op started(Desired job, Seen api, Cluster cluster) {
        var lines = Lists.with(runs(job, api), job.digest()).stream().distinct().toList();
        return write(job.path(), lines, of(job.path(), api).isPresent(), cluster);
    }

    /** Without lines the record is deleted. */
    static Op write(String path, List<String> lines, boolean exists, Cluster cluster) {
        return Records.write(note(path), name(path), lines, exists, cluster);
    }

    static Op writeLater(String path, Cluster cluster) {
        return Records.writeLater(note(path), name(path), false, cluster);
    }
}
