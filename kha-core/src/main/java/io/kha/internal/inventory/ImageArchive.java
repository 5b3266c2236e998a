package io.kha.internal.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kha.KhaException;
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
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of an image archive in Docker's format.
 *
 * @param names the names of the images
 * @param machines the machine of each image by its name, as {@code uname -m} prints it; images for several machines have no entry
 */
record ImageArchive(List<String> names, Map<String, String> machines) {
    private static final int LARGEST = 1 << 20; // of a document

    /** Go's names of machines, as images have them. */
    private static final Map<String, String> MACHINES =
            Map.of("amd64", "x86_64", "arm64", "aarch64", "ppc64le", "ppc64le", "s390x", "s390x", "riscv64", "riscv64");

    /** Whether a file could be an image archive: a tar archive, compressed or not. */
    static boolean is(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try (var in = Tar.open(path)) {
            var head = in.readNBytes(262);
            return head.length == 262 && new String(head, 257, 5, StandardCharsets.US_ASCII).equals("ustar");
        } catch (IOException | KhaException e) {
            return false; // damaged, or compressed in a way that is not read: of a folder no archive
        }
    }

    /**
     * Reads an archive; empty if it contains something other than images.
     *
     * @throws KhaException if the archive is damaged or contains no image with a name
     */
    static Optional<ImageArchive> of(Path path) {
        var documents = new HashMap<String, byte[]>();
        try (var tar = new TarArchiveInputStream(Tar.open(path))) {
            for (var entry = Tar.next(tar); entry != null; entry = Tar.next(tar)) {
                if (entry.isFile() && entry.getSize() <= LARGEST) {
                    var content = tar.readNBytes(LARGEST);
                    if (content.length > 0 && (content[0] == '{' || content[0] == '[')) {
                        documents.put(entry.getName(), content);
                    }
                }
            }
            var manifest = documents.get("manifest.json");
            return manifest == null
                    ? Optional.empty()
                    : Optional.of(of(path, new ObjectMapper().readTree(manifest), documents));
        } catch (IOException e) {
            throw new KhaException(path + " is not a Docker-style image archive: " + e.getMessage(), e);
        }
    }

    private static ImageArchive of(Path path, JsonNode manifest, Map<String, byte[]> documents) throws IOException {
        var names = new ArrayList<String>();
        var machines = new TreeMap<String, String>();
        for (var image : manifest) {
            var machine = machine(documents.get(image.path("Config").asText()));
            for (var tag : image.path("RepoTags")) {
                var name = tag.asText();
                names.add(name);
                machines.merge(name, machine, (one, other) -> one.equals(other) ? one : "");
            }
        }
        if (names.isEmpty()) {
            throw new KhaException(
                    path + " contains no image with a name, so hosts could not find its images: create the archive with"
                            + " `docker save NAME:TAG`, not with the image's ID");
        }
        machines.values().removeIf(String::isEmpty);
        return new ImageArchive(List.copyOf(names), Map.copyOf(machines));
    }

    /** The machine of an image; empty if its configuration does not say, or if other machines can also run the image. */
    private static String machine(byte @Nullable [] config) throws IOException {
        return config == null
                ? ""
                : MACHINES.getOrDefault(
                        new ObjectMapper().readTree(config).path("architecture").asText(), "");
    }
}
