package io.kha;

/**
 * How remedies name what to call or to set. Only messages differ: what a plan does, and what hosts get, is the same.
 *
 * <p>If your users write YAML, pass {@link #COMMAND} to {@code Definition.read}, {@code Cluster.Builder.build},
 * {@code Kha.adopt}, {@code Ssh.wording} and {@code Inventory.read}.
 */
public enum Wording {
    /** As calls of this library, such as {@code kha.planRestore(cluster, backup)}. This is the default. */
    JAVA,
    /** As the kha command and the keys of a definition's file, such as {@code kha restore FILE}. */
    COMMAND
}
