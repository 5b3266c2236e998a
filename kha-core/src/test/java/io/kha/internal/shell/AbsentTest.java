package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.transport.Batch;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import io.kha.transport.Watch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A file is absent when the host's system says so, not when it says anything else. */
class AbsentTest {
    @TempDir
    Path folder;

    static List<List<String>> shells() {
        return Shells.all();
    }

    @ParameterizedTest
    @MethodSource("shells")
    void what_cannot_be_looked_at_is_not_absent(List<String> shell) throws Exception {
        Files.createSymbolicLink(folder.resolve("loop"), Path.of("loop"));
        Files.createSymbolicLink(folder.resolve("dangling"), Path.of("nowhere"));
        Files.writeString(folder.resolve("file"), "text");
        var reads = new ArrayList<Read<?>>();
        var wanted = new HashMap<Read<?>, Object>();
        for (String name : List.of("none", "none/none", "file/none", "dangling/none", ": No such file", "a b/c")) {
            reads.add(new Read.Certificates(folder + "/" + name));
            wanted.put(reads.getLast(), "");
            reads.add(Read.text(folder + "/" + name));
            wanted.put(reads.getLast(), FileState.ABSENT);
        }
        for (String name : List.of("loop/x", "loop/x: No such file/y", "n".repeat(300), "n".repeat(300) + "/x")) {
            reads.add(new Read.Certificates(folder + "/" + name));
            reads.add(Read.text(folder + "/" + name));
        }
        try (var c = new ShellConnection(Shells.host(shell), Elevation.NONE, folder + "/state")) {
            Map<Read<?>, Object> answers =
                    Map.copyOf(c.execute(Batch.reading(reads), Watch.NONE).answers());
            assertEquals(wanted, answers);
        }
    }

    @ParameterizedTest
    @MethodSource("shells")
    void a_file_that_is_deleted_while_it_is_read_is_absent(List<String> shell) throws Exception {
        var deleted =
                Read.text(Files.writeString(folder.resolve("a b*"), "text").toString());
        var kept = Read.text(Files.writeString(folder.resolve("a bc"), "text").toString());
        // Commands begin before stat, and contents are read after they have ended.
        var deleting = Read.passing("sh", "-c", "sleep 0.3; rm -- \"$0\"", deleted.path());
        try (var c = new ShellConnection(Shells.host(shell), Elevation.NONE, folder + "/state")) {
            var answers = c.execute(Batch.reading(List.of(deleted, kept, deleting)), Watch.NONE)
                    .answers();
            assertEquals(FileState.ABSENT, answers.get(deleted));
            assertEquals(4, ((FileState) answers.get(kept)).size());
        }
    }

    @ParameterizedTest
    @MethodSource("shells")
    void every_path_has_an_answer_while_files_are_being_deleted(List<String> shell) throws Exception {
        var files = Files.createDirectory(folder.resolve("files"));
        var reads = new ArrayList<Read<?>>();
        for (int i = 100; i < 400; i++) {
            reads.add(
                    Read.file(Files.writeString(files.resolve("f" + i), "text").toString()));
            reads.add(Read.file(files + "/none" + i));
        }
        // One rm for each file, so that the deletions go on through all stages of the read.
        reads.add(Read.passing("sh", "-c", "for f in \"$0\"/*; do rm -- \"$f\"; done", files.toString()));
        try (var c = new ShellConnection(Shells.host(shell), Elevation.NONE, folder + "/state")) {
            reads.removeAll(
                    c.execute(Batch.reading(reads), Watch.NONE).answers().keySet());
            assertEquals(List.of(), reads);
        }
    }
}
