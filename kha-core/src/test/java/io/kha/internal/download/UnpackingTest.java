package io.kha.internal.download;

import static org.junit.jupiter.api.Assertions.*;

import io.kha.KhaException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives that must not be unpacked. Links are those of ustar in POSIX's pax: a hard one names an entry, a symbolic one a path. */
class UnpackingTest {
    @TempDir
    Path folder;

    /** An entry is a file of 600 KiB, a {@code folder/}, {@code symbolic->link} or {@code hard=>link}. */
    private Path tar(String... entries) throws IOException {
        var file = folder.resolve("a.tgz");
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (var text : entries) {
                var parts = text.split("[-=]>", 2);
                var entry = new TarArchiveEntry(text, true);
                if (parts.length == 2) {
                    entry = new TarArchiveEntry(
                            parts[0], text.contains("=>") ? TarConstants.LF_LINK : TarConstants.LF_SYMLINK);
                    entry.setLinkName(parts[1]);
                } else if (!entry.isDirectory()) {
                    entry.setSize(600 << 10);
                }
                tar.putArchiveEntry(entry);
                tar.write(new byte[(int) entry.getSize()]);
                tar.closeArchiveEntry();
            }
        }
        return file;
    }

    private Path unpack(Path archive) throws IOException {
        var into = Files.createDirectory(Files.createTempDirectory(folder, "").resolve("into"));
        new Unpacking(archive, into, 2 << 20, 8).run();
        return into;
    }

    private void refused(Path archive, String part) {
        var message = assertThrows(KhaException.class, () -> unpack(archive)).getMessage();
        assertTrue(message.startsWith(archive.toString()) && message.contains(part), message);
    }

    @Test
    void pathsAndLinksStayInside() throws IOException {
        var outside = folder.resolve("outside");
        for (var name : List.of("../../outside", "a/../../b", outside.toString(), "../into/a", "../a/", "../a.tar")) {
            refused(tar(name), "an entry with a path outside of the archive: " + name);
        }
        for (var link : List.of("a->../b", "a/b->../../c", "a->" + outside, "a/b=>../c", "a=>" + outside)) {
            refused(tar(link), "a link that leads outside of the archive");
        }
        assertFalse(Files.exists(outside));
    }

    @Test
    void linksInsideBecomeFiles() throws IOException {
        var into = unpack(tar("./", "bin/a", "x/b->../bin/a", "x/c=>bin/a", "d->x/b", "loop->loop", "up->."));
        for (var name : List.of("x/b", "x/c", "d")) {
            assertTrue(Files.isSameFile(into.resolve("bin/a"), into.resolve(name)), name);
        }
        try (var all = Files.walk(into)) {
            assertEquals(List.of(), all.filter(Files::isSymbolicLink).toList());
        }
    }

    @Test
    void sizeAndNumberAreLimited() throws IOException {
        refused(tar("a", "b", "c", "d.tar"), "more than the limit of 2 MiB");
        refused(tar("1/", "2/", "3/", "4/", "5/", "6/", "7/", "8/", "9/"), "more than the limit of 8 entries");
    }

    @Test
    void whatIsNoWholeArchiveSaysSo() throws IOException {
        var whole = Files.readAllBytes(tar("a"));
        for (var length : List.of(5, whole.length / 2)) {
            refused(Files.write(folder.resolve("cut"), Arrays.copyOf(whole, length)), "the file is cut off");
        }
        refused(Files.writeString(folder.resolve("page"), "<html>"), "is not a tar archive");
        refused(Files.writeString(folder.resolve("page"), "<html>".repeat(200)), "is not a whole tar archive");
    }
}
