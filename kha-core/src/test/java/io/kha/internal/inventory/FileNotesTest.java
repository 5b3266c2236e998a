package io.kha.internal.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileNotesTest {
    @TempDir
    Path folder;

    /** Always with the same inode, size and time of modification. */
    private FileVersion written() throws IOException {
        var file = Files.write(folder.resolve("kubelet"), new byte[FileNotes.SMALLEST]);
        return FileVersion.of(Files.setLastModifiedTime(file, FileTime.fromMillis(0)));
    }

    private String get(FileVersion file, int age, String computed) {
        var clock = Clock.fixed(file.time().toInstant().plusSeconds(age), ZoneOffset.UTC);
        return new FileNotes(folder, clock).get("kind", file, () -> computed);
    }

    private Path onlyNote() throws IOException {
        try (var notes = Files.list(folder.resolve("digests"))) {
            var all = notes.toList();
            assertEquals(1, all.size());
            return all.getFirst();
        }
    }

    @Test
    void aNoteHoldsUntilTheFileChanges_andWritersNeedNoLock() throws IOException {
        var file = written();
        IntStream.range(0, 16).parallel().forEach(_ -> assertEquals("one\n", get(file, 60, "one\n")));
        assertEquals("one\n", get(FileVersion.of(file.path()), 60, "two"));
        assertEquals("two", get(written(), 60, "two"));
        onlyNote();
    }

    @Test
    void aFileThatIsNewOrFromTheFutureOrChangesMeanwhileGetsNoNote() throws IOException {
        var file = written();
        get(file, 2, "new");
        get(file, -60, "future");
        written();
        get(file, 60, "changed");
        assertFalse(Files.exists(folder.resolve("digests")));
    }

    @Test
    void aDamagedNoteIsReplaced() throws IOException {
        var file = written();
        get(file, 60, "first");
        var random = new Random(1);
        for (int i = 0; i < 100; i++) {
            var bytes = Files.readAllBytes(onlyNote());
            int at = random.nextInt(bytes.length);
            bytes[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(onlyNote(), random.nextBoolean() ? bytes : Arrays.copyOf(bytes, at));
            assertEquals("text " + i, get(file, 60, "text " + i));
        }
    }

    @Test
    void aCacheThatCannotBeWrittenIsNoError() throws IOException {
        Files.createFile(folder.resolve("digests"));
        assertEquals("one", get(written(), 60, "one"));
    }

    @Test
    void imagesComeBackFromTheirNote() {
        var archive = new ImageArchive(List.of("b:1", "a \"\n:2", "b:1"), Map.of("b:1", "aarch64"));
        assertEquals(archive, ImageArchive.ofNote(archive.toNote()));
    }
}
