package io.kha.internal.logs;

import io.kha.Cluster;
import io.kha.internal.util.Annotated;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.function.Function;

/**
 * The programs that a step's command waits for. A wait must not end for a program that it does not need: a later step may mend that one.
 *
 * @param stoppable whether a detached command may be ended once it cannot succeed
 */
public record Awaiting(Function<Cluster, List<String>> programs, boolean stoppable) {
    public static final Awaiting NOTHING = only();

    /** The programs that run the pods of a node. */
    public static final Awaiting NODE = new Awaiting(Suspects::ofNode, true);

    /** An apiserver uses only the stacked member beside it, but any member of an external etcd. */
    public static final Awaiting API = new Awaiting(
            cluster -> cluster.etcd().isStacked() ? List.of("etcd", "kube-apiserver") : List.of("kube-apiserver"),
            true);

    /** All that kubeadm starts on a master. */
    public static final Awaiting KUBEADM = new Awaiting(cluster -> Suspects.CONTROL_PLANE, true).and(NODE);

    public static final Awaiting MASTER =
            staticPods(List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler"));

    public static final Awaiting ETCD = program("etcd");

    /** These units or static pods alone. */
    public static Awaiting only(String... programs) {
        return new Awaiting(cluster -> List.of(programs), true);
    }

    /** One program, and for a pod those that run it. */
    public static Awaiting program(String name) {
        return new Awaiting(
                cluster -> {
                    var inPod = cluster.binaries().isEmpty()
                            && (name.equals("etcd")
                                    ? cluster.etcd().isStacked()
                                    : Suspects.CONTROL_PLANE.contains(name));
                    return (inPod || name.equals("kubelet") ? only(name).and(NODE) : only(name))
                            .programs.apply(cluster);
                },
                true);
    }

    /** Static pods of the control plane that are restarted, with what they need. */
    public static Awaiting staticPods(List<String> restarted) {
        return Suspects.CONTROL_PLANE.stream()
                .filter(restarted::contains)
                .map(pod -> pod.equals("kube-apiserver") ? API : only(pod))
                .reduce(NOTHING, Awaiting::and)
                .and(NODE);
    }

    public Awaiting and(Awaiting more) {
        return new Awaiting(
                cluster -> Lists.concat(programs.apply(cluster), more.programs.apply(cluster)).stream()
                        .distinct()
                        .toList(),
                stoppable);
    }

    /** For a command that has to go on when a program keeps failing. */
    public Awaiting toTheEnd() {
        return new Awaiting(programs, false);
    }

    /** The words of a command that waits for these programs. */
    public List<String> by(List<String> command) {
        return new Annotated<>(command, this);
    }
}
