package io.kha.internal.model;

import io.kha.Cluster;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.function.Function;

/** Reads the fields of a cluster that have no accessor, so that no internal type is in the API. */
public final class ClusterParts {
    private static final VarHandle DRAFT = field("draft", Draft.class);
    private static final VarHandle BUILT_WITH = field("builtWith", BuiltWith.class);
    private static final VarHandle AS_BUILT = field("asBuilt", Function.class);

    private ClusterParts() {}

    public static VarHandle field(String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(Cluster.class, MethodHandles.lookup())
                    .findVarHandle(Cluster.class, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The settings that a cluster was made from. */
    public static Draft draft(Cluster cluster) {
        return (Draft) DRAFT.get(cluster);
    }

    public static BuiltWith builtWith(Cluster cluster) {
        return Objects.requireNonNullElse((BuiltWith) BUILT_WITH.get(cluster), SafeDefault.ALL);
    }

    /** Returns a copy of a cluster that was built with this. */
    @SuppressWarnings("unchecked") // the field has this type
    public static Cluster asBuilt(Cluster cluster, BuiltWith built) {
        return built.equals(builtWith(cluster))
                ? cluster
                : ((Function<BuiltWith, Cluster>) AS_BUILT.get(cluster)).apply(built);
    }
}
