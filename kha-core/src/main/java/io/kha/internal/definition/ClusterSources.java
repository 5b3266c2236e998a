package io.kha.internal.definition;

import io.kha.Cluster;
import io.kha.internal.model.ClusterParts;
import java.lang.invoke.VarHandle;

/** Reads the {@link Sources} of a cluster, which have no accessor in the API. */
public final class ClusterSources {
    private static final VarHandle FIELD = ClusterParts.field("sources", Sources.class);

    private ClusterSources() {}

    public static Sources of(Cluster cluster) {
        return (Sources) FIELD.get(cluster);
    }
}
