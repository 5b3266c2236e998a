package io.kha.internal.ansible;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A role, with the names that its group usually has. Those of kubespray, today's and earlier ones, come first. */
public enum Role {
    MASTERS(
            "kube_control_plane kube-master kube_master control_plane controlplane master_nodes masters master",
            "master|control[-_]?plane",
            "servers",
            "server"),
    WORKERS(
            "kube_node kube-node kube_nodes kube_workers worker_nodes workers worker",
            "worker",
            "agents",
            "agent",
            "nodes",
            "node"),
    ETCD("etcd", "etcd");

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> usual;

    private final Pattern similar;

    /** Names that inventories also give to all their machines, or to those of another service. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> generic;

    Role(String usual, String word, String... generic) {
        this.usual = List.of(usual.split(" "));
        this.similar = Pattern.compile("(?i)((k[038]s|kube|kubernetes)[-_]?)?(" + word + ")([-_]?node)?s?");
        this.generic = List.of(generic);
    }

    Optional<String> guess(Collection<String> groups) {
        // etcd works on the masters, so a mere likeness must not move it.
        var alike = groups.stream()
                .filter(name -> this != ETCD && similar.matcher(name).matches());
        return Stream.of(usual.stream(), alike, generic.stream())
                .flatMap(names -> names)
                .filter(groups::contains)
                .findFirst();
    }

    boolean isGeneric(String group) {
        return generic.contains(group);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
