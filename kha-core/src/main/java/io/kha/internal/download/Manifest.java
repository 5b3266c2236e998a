package io.kha.internal.download;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Shown;
import io.kha.transport.Digests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** An index or the manifest of an image, in the form of the OCI image specification or of Docker's schema 2. */
final class Manifest {

    /** What containerd's {@code platforms.Only} takes besides. Its import fails if the index names one and the archive lacks it. */
    private static final Map<String, String> ALSO_RUNS = Map.of("amd64", "386", "arm64", "arm");

    private final byte[] bytes;
    private final JsonNode json;

    Manifest(byte[] bytes) throws Failed {
        this.bytes = bytes;
        try {
            json = JsonTrees.read(bytes);
        } catch (IOException _) {
            throw Failed.lasting(
                    "the server's answer is not an image manifest", "check that the address belongs to a registry");
        }
        if (json.path("schemaVersion").asInt(0) != 2) {
            throw Failed.lasting("the image manifest does not use schema 2, which runtimes need", "use a newer image");
        }
    }

    byte[] bytes() {
        return bytes;
    }

    String digest() {
        return "sha256:" + Digests.sha256(bytes);
    }

    boolean isIndex() {
        return json.has("manifests");
    }

    /** The field is optional in OCI's documents. */
    String mediaType() {
        return asText(
                json.path("mediaType"), "application/vnd.oci.image." + (isIndex() ? "index" : "manifest") + ".v1+json");
    }

    /** The digests of an index's images that a Linux machine can run, the one that all such machines run first; empty if there is none. */
    List<String> imagesFor(String architecture) throws Failed {
        var own = entries(architecture);
        if (!own.isEmpty() && ALSO_RUNS.containsKey(architecture)) {
            own.addAll(entries(ALSO_RUNS.get(architecture)));
        }
        return digests(own);
    }

    private List<JsonNode> entries(String architecture) {
        var found = new ArrayList<JsonNode>();
        for (var entry : json.path("manifests")) {
            if (asText(entry.at("/platform/os")).equals("linux")
                    && asText(entry.at("/platform/architecture")).equals(architecture)) {
                found.add(entry);
            }
        }
        found.sort(Comparator.comparing(entry -> asText(entry.at("/platform/variant"))));
        return found;
    }

    /** Of an index, for messages. Attestations have the platform {@code unknown}. */
    Set<String> platforms() {
        var all = new TreeSet<String>();
        json.path("manifests").forEach(entry -> all.add(platform(entry.path("platform"))));
        all.remove("unknown/unknown");
        return all;
    }

    static String platform(JsonNode node) {
        return Shown.plain(asText(node.path("os"), "unknown") + "/" + asText(node.path("architecture"), "unknown"));
    }

    String config() throws Failed {
        return digests(List.of(json.path("config"))).getFirst();
    }

    List<String> layers() throws Failed {
        return digests(json.path("layers"));
    }

    /** The bytes of all layers. */
    long size() {
        var sum = 0L;
        for (var layer : json.path("layers")) {
            sum += layer.path("size").asLong(0);
        }
        return sum;
    }

    /** They become names of files and arguments of a program. */
    private static List<String> digests(Iterable<JsonNode> descriptors) throws Failed {
        var all = new ArrayList<String>();
        for (var descriptor : descriptors) {
            var digest = asText(descriptor.path("digest"));
            if (!digest.matches("sha256:[0-9a-f]{64}")) {
                throw Failed.lasting(
                        "the image manifest has " + Shown.quoted(digest) + " in the place of a SHA-256",
                        "check that this is the name of an image");
            }
            all.add(digest);
        }
        return all;
    }
}
