package io.kha.internal.inventory;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.download.Tar;
import io.kha.internal.releases.Architecture;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Shown;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The content of an image archive in Docker's format.
 *
 * @param names the names of the images
 * @param machines the machine of each image by its name, as {@code uname -m} prints it; images for several machines have no entry
 */
record ImageArchive(List<String> names, Map<String, String> machines) {
    private static final int LARGEST = 1 << 20; // of a document

    /** Go's names of machines, as images have them. */
    private static final Map<String, String> MACHINES = Stream.of(Architecture.values())
            .collect(Collectors.toUnmodifiableMap(Architecture::toString, Architecture::machine));

    /** As {@link FileNotes} keeps it: pairs of name and machine. */
    String toNote() {
        var all = JSON.createArrayNode();
        names.forEach(name -> all.addArray().add(name).add(machines.getOrDefault(name, "")));
        return all.toString();
    }

    static ImageArchive ofNote(String note) {
        var names = new ArrayList<String>();
        var machines = new HashMap<String, String>();
        for (var pair : JsonTrees.orMissing(note)) {
            names.add(asText(pair.path(0)));
            machines.put(asText(pair.path(0)), asText(pair.path(1)));
        }
        machines.values().removeIf(String::isEmpty);
        return new ImageArchive(List.copyOf(names), Map.copyOf(machines));
    }

    /** Whether a file could be an image archive: a tar archive, compressed or not. */
    static boolean is(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try (var in = Tar.open(path)) {
            var head = in.readNBytes(262);
            return head.length == 262 && new String(head, 257, 5, StandardCharsets.US_ASCII).equals("ustar");
        } catch (IOException | KhaException _) {
            return false; // damaged, or compressed in a way that is not read: of a folder no archive
        }
    }

    /**
     * Reads an archive; empty if it contains something other than images.
     *
     * @throws KhaException if the archive is damaged or contains no image with a name
     */
    static Optional<ImageArchive> of(Path path) {
        var entries = new HashMap<String, String>(); // with their machines, because the manifest may come last
        JsonNode manifest = null;
        var index = new byte[0];
        try (var tar = new TarArchiveInputStream(Tar.open(path))) {
            for (var entry = Tar.next(tar); entry != null; entry = Tar.next(tar)) {
                var content = entry.isFile() && entry.getSize() <= LARGEST ? tar.readNBytes(LARGEST) : new byte[0];
                var name = plain(entry.getName());
                if (name.equals("manifest.json") && content.length > 0 && (content[0] == '[' || content[0] == '{')) {
                    manifest = JsonTrees.read(content);
                } else if (name.equals("index.json")) {
                    index = content;
                } else {
                    entries.put(name, machine(content));
                }
            }
            return manifest == null ? Optional.empty() : Optional.of(of(path, manifest, index, entries));
        } catch (IOException e) {
            throw ErrorCode.INVALID_FILE.exception(
                    path + " is not a Docker-style image archive: "
                            + (e instanceof EOFException ? "the file is cut off" : e.getMessage()),
                    e);
        }
    }

    /** {@code tar -C folder .} puts {@code ./} before every name, which the runtimes ignore. */
    private static String plain(String name) {
        return name.replaceFirst("^(\\.?/)++", "");
    }

    private static ImageArchive of(Path path, JsonNode manifest, byte[] index, Map<String, String> entries)
            throws IOException {
        var names = new ArrayList<String>();
        var machines = new TreeMap<String, String>();
        for (var image : manifest) {
            for (var layer : image.path("Layers")) {
                if (!entries.containsKey(plain(asText(layer)))) {
                    throw ErrorCode.INVALID_FILE.exception(
                            path + " lacks the layer " + Shown.plain(asText(layer))
                                    + ", so it is cut off or incomplete",
                            "create the archive again");
                }
            }
            var machine = entries.getOrDefault(plain(asText(image.path("Config"))), "");
            var tags = JsonTrees.texts(image.path("RepoTags"));
            for (var name : tags.isEmpty() && manifest.size() == 1 ? pinned(index) : tags) {
                names.add(name);
                machines.merge(name, machine, (one, other) -> one.equals(other) ? one : "");
            }
        }
        if (names.isEmpty()) {
            throw ErrorCode.INVALID_FILE.exception(
                    path + " contains no image with a name, so hosts could not find its images",
                    "create the archive with" + " `docker save NAME:TAG`, not with the image's ID");
        }
        machines.values().removeIf(String::isEmpty);
        return new ImageArchive(List.copyOf(names), Map.copyOf(machines));
    }

    /** The names with a digest that containerd takes from an OCI layout. Docker's list has no place for them. */
    private static List<String> pinned(byte[] index) throws IOException {
        return findTexts(JsonTrees.read(index), "io.containerd.image.name").stream()
                .filter(name -> name.contains("@sha256:"))
                .toList();
    }

    /** The machine of an image; empty if its configuration does not say, or if other machines can also run the image. */
    private static String machine(byte[] config) {
        try {
            return config.length > 0 && config[0] == '{'
                    ? MACHINES.getOrDefault(asText(JSON.readTree(config).path("architecture")), "")
                    : "";
        } catch (JacksonException _) {
            return ""; // another file that begins with a brace
        }
    }
}
