package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Installed;
import io.kha.internal.objects.UnexpectedAnswer;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * What kha has set in a cluster, so that it can undo what a definition drops. Each record is a list of lines in a ConfigMap: backups have
 * it together with what it tells of, and one request reads them all.
 */
final class Records {
    static final String CONFIG_MAPS = "/api/v1/namespaces/kube-system/configmaps";
    static final Read.Api ALL = new Read.Api(CONFIG_MAPS + "?labelSelector=io.kha%2Frecord");
    private static final String PREFIX = "kha-";

    private Records() {}

    /** The lines of all records, by their names. */
    static SortedMap<String, List<String>> all(Seen api) {
        var all = new TreeMap<String, List<String>>();
        Doc.list(api, ALL.path()).stream()
                .filter(map -> map.name().startsWith(PREFIX))
                .forEach(map -> all.put(
                        map.name().substring(PREFIX.length()),
                        map.text("data", "lines").lines().toList()));
        return all;
    }

    static Map<String, Installed> installed(Seen api) {
        return Installed.of(all(api).getOrDefault(Installed.RECORD, List.of()));
    }

    /** When a record was first written; the epoch if the cluster has none. */
    static Instant made(Seen api, String name) {
        return Doc.list(api, ALL.path()).stream()
                .filter(map -> map.name().equals(PREFIX + name))
                .map(Doc::created)
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    /** For a step's bound: a value that is made of answers; empty if only the apply will have these. */
    static <T> Optional<T> ifKnown(Supplier<T> value) {
        try {
            return Optional.of(value.get());
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED) {
                throw u;
            }
            return Optional.empty();
        } catch (UnexpectedAnswer _) {
            return Optional.empty(); // an API that fails must not keep a restore from being planned
        }
    }

    /** Writes a record, or deletes one that has no lines. */
    static Op write(String what, String name, Collection<String> lines, boolean exists, Cluster cluster) {
        if (lines.isEmpty()) {
            return ObjectOps.delete(what, path(name));
        }
        var map = Doc.parse("{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\"}");
        map.edit("metadata", "labels").put("io.kha/record", "true");
        map.edit("metadata").put("name", PREFIX + name);
        map.edit("data").put("lines", String.join("\n", lines) + "\n");
        return ObjectOps.put(what, path(name), Content.of(map.toString()), ApiRelease.of(cluster), () -> exists);
    }

    /** The same for lines that only the apply will know. */
    static Op writeLater(String what, String name, boolean exists, Cluster cluster) {
        return ObjectOps.put(
                what, path(name), new Content.Later("a list of names"), ApiRelease.of(cluster), () -> exists);
    }

    private static String path(String name) {
        return CONFIG_MAPS + "/" + PREFIX + name;
    }
}
