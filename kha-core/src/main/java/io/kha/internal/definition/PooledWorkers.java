package io.kha.internal.definition;

import io.kha.internal.util.Lists;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A pool's host is a worker whether or not {@code workers} lists it too, so that listing it there is no edit. */
final class PooledWorkers {
    private PooledWorkers() {}

    /** Takes out of each definition's {@code workers} those that the other has only in a pool. */
    static void align(JsonNode before, JsonNode after) {
        var earlier = onlyInPools(before);
        unlist(before, onlyInPools(after));
        unlist(after, earlier);
    }

    private static Set<JsonNode> onlyInPools(JsonNode definition) {
        var hosts = new HashSet<JsonNode>();
        definition.path("pools").forEach(pool -> pool.path("hosts").forEach(hosts::add));
        for (var list : Set.of("masters", "workers")) {
            for (var host : definition.path(list)) {
                hosts.remove(host);
                hosts.remove(host.path("name"));
                hosts.remove(host.path("address"));
            }
        }
        return hosts;
    }

    private static void unlist(JsonNode definition, Set<JsonNode> hosts) {
        var workers = Lists.stream(definition.path("workers"))
                .filter(host -> !hosts.contains(host))
                .toList();
        if (definition instanceof ObjectNode fields && workers.isEmpty()) {
            fields.remove("workers");
        } else if (definition instanceof ObjectNode fields) {
            fields.putArray("workers").addAll(workers);
        }
    }
}
