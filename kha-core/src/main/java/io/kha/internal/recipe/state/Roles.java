package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.releases.Release;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from its files whether a host is a node, and whether it is a master. It is the same with and without kubeadm. */
public final class Roles {

    public static final Read.File ADMIN = Read.secret(Kubeconfig.ADMIN);

    public static final Read.File KUBELET = Read.file("/etc/kubernetes/kubelet.conf");

    /** The kubeconfig of {@code system:masters} that {@code kubeadm init} writes, see {@link Release#leavesSuperAdmin}. */
    public static final Read.File SUPER_ADMIN = Read.file(Neighbours.SUPER_ADMIN);

    /** The state of a kubeconfig after kubeadm has written it. No step reads its content. */
    public static final FileState WRITTEN =
            new FileState(FileState.Kind.FILE, "0600", NeededOps.ROOT, 0, "", null, null);

    private static final List<String> MARKS = List.of(Notes.MASTER, Notes.WORKER);

    private static final Pattern SERVER = Pattern.compile("(?m)^\\s*server: \"?https://([^\\s\"]+)");

    private Roles() {}

    /** The reads for {@link #isNode} and {@link #isMaster}. */
    public static List<Read<?>> reads() {
        return Stream.<Read<?>>concat(Roles.MARKS.stream().map(Read::file), Stream.of(Roles.KUBELET))
                .toList();
    }

    /** Whether kha has made the host a node and the host was not reset since. */
    public static boolean isNode(Seen seen) {
        return seen.get(Roles.KUBELET).exists()
                && Roles.MARKS.stream().anyMatch(mark -> seen.file(mark).exists());
    }

    /** Whether the host has joined a cluster, and no cluster of kha's has claimed it. */
    public static boolean isUnadopted(Seen seen) {
        return seen.get(KUBELET).exists() && !seen.get(Read.text(Notes.CLUSTER)).exists();
    }

    /** Whether kha has claimed the host, and not made it a node yet. Without kubeadm, the marker comes first. */
    static boolean awaitsJoin(Seen seen, Cluster cluster) {
        boolean marked = MARKS.stream().anyMatch(mark -> seen.file(mark).exists());
        return seen.text(Notes.CLUSTER).strip().equals(cluster.name())
                && (cluster.binaries().isEmpty() ? !marked : !isNode(seen));
    }

    /** Removes old markers, which must not count for a new run that is interrupted. */
    public static List<Op> withoutMarks(Seen seen) {
        return NeededOps.removed(seen, MARKS.toArray(String[]::new));
    }

    /** Whether kha has made the host a master and the host was not reset since. */
    public static boolean isMaster(Seen seen) {
        return seen.file(Notes.MASTER).exists() && seen.get(KUBELET).exists();
    }

    /** The same for a master of the definition, also if kha was stopped between kubeadm's success and its own marker. */
    public static boolean hasControlPlane(Seen master) {
        return isMaster(master)
                || (master.get(KUBELET).exists()
                        && !isNode(master)
                        && Stream.of(Names.INIT_RUN, Names.JOIN_RUN)
                                .anyMatch(run -> Known.orElse(
                                        () -> master.get(new Read.Run(run)).succeeded(), false)));
    }

    /** The API server's address and port in one of a node's kubeconfigs. */
    public static Optional<String> server(Seen node, Read.File kubeconfig) {
        var text = node.get(Read.secret(kubeconfig.path())).secret();
        return Matches.of(SERVER, text == null ? "" : text.revealText()).findFirst();
    }
}
