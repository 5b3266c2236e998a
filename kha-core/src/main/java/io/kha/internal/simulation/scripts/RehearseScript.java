package io.kha.internal.simulation.scripts;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.recipe.backup.RehearsalHost;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.util.JsonTrees;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Counts the objects of a simulated snapshot, which is never encrypted. */
final class RehearseScript {
    private static final Pattern MEMORY = Pattern.compile("MemAvailable: *(\\d+)");

    private RehearseScript() {}

    static CommandAnswer run(SimulatedHost host, String verb, byte[] input) {
        if (verb.equals("look")) {
            var memory = MEMORY.matcher(host.text("/proc/meminfo"));
            return Program.ok((memory.find() ? memory.group(1) : "2500000")
                    + (HostParts.of(host).files.full() ? " 0\n" : " 400000\n"));
        }
        // The stream ends where the keys begin.
        try (var in = new GZIPInputStream(new ByteArrayInputStream(input))) {
            var data = Snapshots.database(in);
            var objects = JsonTrees.JSON.readTree(data, 0, data.length - 32).path("objects");
            var counts = new TreeMap<>(Map.of("secrets", 0));
            objects.properties().forEach(each -> counts.merge(kind(each.getKey(), each.getValue()), 1, Integer::sum));
            var out = new StringBuilder("total " + objects.size() + " " + counts.size() + "\n");
            counts.forEach((kind, count) -> out.append("count " + count + " " + kind + "\n"));
            return Program.ok(out.toString());
        } catch (IOException | JacksonException _) {
            return Program.failed(RehearsalHost.BAD_BACKUP, "etcd cannot restore the database, so it is damaged\n");
        }
    }

    private static String kind(String key, JsonNode object) {
        var version = asText(object.path("apiVersion")).split("/", -1);
        return key.substring(0, key.indexOf('|')) + (version.length > 1 ? "." + version[0] : "");
    }
}
