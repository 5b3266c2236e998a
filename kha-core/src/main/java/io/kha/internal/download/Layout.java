package io.kha.internal.download;

import static io.kha.internal.util.JsonTrees.JSON;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.ArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Puts an image into an archive, as image-layout.md of the OCI image specification describes it, with Docker's {@code manifest.json}. */
final class Layout {
    private final Map<String, byte[]> documents = new TreeMap<>();
    private final Map<String, Path> blobs = new TreeMap<>();

    /** Adds an image that skopeo has copied into a folder, where each blob is named by its digest. */
    void add(Manifest image, Path folder) throws Failed {
        documents.put(path(image.digest()), image.bytes());
        blobs.put(path(image.config()), folder.resolve(hex(image.config())));
        for (var layer : image.layers()) {
            blobs.put(path(layer), folder.resolve(hex(layer)));
        }
    }

    /**
     * Writes the archive.
     *
     * @param top what the name stands for: the image, or its index
     */
    void write(Reference name, Manifest top, Manifest image, Path file) throws IOException {
        documents.put(path(top.digest()), top.bytes());
        documents.put("oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}".getBytes(StandardCharsets.UTF_8));
        documents.put("index.json", index(name, top));
        documents.put("manifest.json", forDocker(name, image));
        try (var out = new BufferedOutputStream(Files.newOutputStream(file), 64 << 10);
                ArchiveOutputStream<TarArchiveEntry> tar = new TarArchiveOutputStream(out)) {
            for (var document : documents.entrySet()) {
                tar.putArchiveEntry(entry(document.getKey(), document.getValue().length));
                tar.write(document.getValue());
                tar.closeArchiveEntry();
            }
            for (var blob : blobs.entrySet()) {
                tar.putArchiveEntry(entry(blob.getKey(), Files.size(blob.getValue())));
                Files.copy(blob.getValue(), tar);
                tar.closeArchiveEntry();
            }
        }
    }

    private static byte[] index(Reference name, Manifest top) throws IOException {
        var index = JSON.createObjectNode();
        var annotations = index.put("schemaVersion", 2)
                .put("mediaType", "application/vnd.oci.image.index.v1+json")
                .putArray("manifests")
                .addObject()
                .put("mediaType", top.mediaType())
                .put("digest", top.digest())
                .put("size", top.bytes().length)
                .putObject("annotations")
                .put("io.containerd.image.name", name.toString());
        if (name.digest().isEmpty()) {
            annotations.put("org.opencontainers.image.ref.name", name.tag());
        }
        return JSON.writeValueAsBytes(index);
    }

    private static byte[] forDocker(Reference name, Manifest image) throws IOException {
        var all = JSON.createArrayNode();
        var entry = all.addObject().put("Config", path(image.config()));
        var tags = entry.putArray("RepoTags");
        if (name.digest().isEmpty()) { // Docker refuses an archive with a digest here
            tags.add(name.toString());
        }
        var layers = entry.putArray("Layers");
        image.layers().forEach(layer -> layers.add(path(layer)));
        return JSON.writeValueAsBytes(all);
    }

    private static TarArchiveEntry entry(String name, long size) {
        var entry = new TarArchiveEntry(name);
        entry.setSize(size);
        entry.setModTime(0);
        entry.setUserName("");
        return entry;
    }

    static String hex(String digest) {
        return digest.substring("sha256:".length());
    }

    private static String path(String digest) {
        return "blobs/sha256/" + hex(digest);
    }
}
