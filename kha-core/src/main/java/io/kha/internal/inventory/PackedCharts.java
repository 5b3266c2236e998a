package io.kha.internal.inventory;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.ErrorCode;
import io.kha.internal.download.TemporaryFolder;
import io.kha.internal.model.Charts;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.LocalPaths;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;

/** Packs the folders of charts into temporary archives. Equal files give an equal archive, whatever their times, owners and line endings. Thread-safe. */
final class PackedCharts implements AutoCloseable {
    private static final long LIMIT = 64 << 20; // a master unpacks it in memory

    @Nullable
    private TemporaryFolder temporary;

    /** Returns a tar archive with the folder under the name {@code chart}. Helm itself leaves out what {@code .helmignore} names. */
    synchronized Path of(Path folder) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes, "UTF-8");
                var found = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            var files = new TreeMap<String, Path>();
            found.filter(Files::isRegularFile)
                    .forEach(file -> files.put(
                            "chart/"
                                    + LocalPaths.withSlashes(
                                            folder.relativize(file).toString()),
                            file));
            files.keySet().removeIf(name -> name.contains("/.git/") || name.endsWith("/.DS_Store"));
            for (var file : files.entrySet()) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setModTime(0);
                entry.setUserName("");
                if (bytes.size() + Files.size(file.getValue()) > LIMIT) {
                    throw ErrorCode.INVALID_FILE.exception(
                            "the chart's directory " + folder + " has more than " + (LIMIT >> 20) + " MiB",
                            "make an archive with `helm package`, and name that archive as the add-on's chart");
                }
                var content = LineEndings.toLf(Files.readAllBytes(file.getValue()));
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        if (temporary == null) {
            temporary = TemporaryFolder.make();
        }
        var archive = temporary.folder().resolve(Digests.sha256(bytes.toByteArray()) + Charts.PACKED_FOLDER);
        return Files.exists(archive) ? archive : Files.write(archive, bytes.toByteArray());
    }

    /** The name and the version that the archive of a chart has. Empty if it is no such archive: Helm says best what is wrong with it. */
    static Optional<String> version(Path archive) {
        try (var file = Files.newInputStream(archive);
                var tar = new TarArchiveInputStream(
                        archive.toString().endsWith(Charts.PACKED_FOLDER) ? file : new GZIPInputStream(file))) {
            ArchiveInputStream<?> entries = tar; // as commons-compress before 1.26 has it
            for (var entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                if (entry.getName().matches("[^/]+/Chart\\.yaml")) {
                    return YamlTrees.ifReadable(new String(tar.readNBytes(1 << 20), StandardCharsets.UTF_8)).stream()
                            .map(chart -> asText(chart.path("name")) + " " + asText(chart.path("version")))
                            .findFirst();
                }
            }
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public synchronized void close() {
        try {
            if (temporary != null) {
                temporary.close();
                temporary = null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
