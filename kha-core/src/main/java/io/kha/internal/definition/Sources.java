package io.kha.internal.definition;

import java.util.Map;

/**
 * How a document has named files, variables and secrets. A cluster itself has only their contents, and paths of this machine.
 *
 * @param names the text of each such name by its setting, such as {@code pki.clusterCa.key.env}
 * @param paths the text of each path by its absolute form
 */
public record Sources(Map<String, String> names, Map<String, String> paths) {
    /** Of a cluster that a program has built. */
    public static final Sources NONE = new Sources(Map.of(), Map.of());
}
