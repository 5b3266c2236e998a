package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.transport.Batch;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.Watch;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The note of programs' digests on a host: who writes it, and when it is believed. */
class RememberedDigestsTest {
    private static final String FORGED = "f".repeat(64);

    @TempDir
    Path folder;

    private Path note;
    private Path kubelet;
    private Path kubeadm;

    static List<List<String>> shells() {
        return Shells.all();
    }

    @BeforeEach
    void programs() throws Exception {
        note = Files.createDirectory(folder.resolve("state")).resolve("digests");
        var bin = Files.createDirectory(folder.resolve("bin"));
        kubelet = Files.writeString(bin.resolve("kubelet"), "one");
        var sbin = Files.createDirectory(folder.resolve("sbin"));
        kubeadm = Files.writeString(sbin.resolve("kubeadm"), "two");
    }

    private static String sha(String text) {
        return Digests.sha256(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String digest(ShellConnection host, Path file) throws Exception {
        var read = Read.file(file.toString());
        var answers = host.execute(Batch.reading(List.of(read)), Watch.NONE).answers();
        return ((FileState) answers.get(read)).sha256();
    }

    private static void apply(ShellConnection host, long epoch, Path program) throws Exception {
        var tick = new Op.Exec(List.of("sleep", "0.02"), null, null, Duration.ofSeconds(20), Map.of());
        host.execute(new Batch(List.of(tick), List.of(Read.file(program.toString())), epoch), Watch.NONE);
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @MethodSource("shells")
    void onlyAWriterNotesAndAChangeIsSeen(List<String> shell) throws Exception {
        try (var host = new ShellConnection(Shells.host(shell), Elevation.NONE, folder + "/state");
                var lease = host.lease("test", false)) {
            assertEquals(sha("one"), digest(host, kubelet));
            apply(host, lease.epoch() + 1, kubelet);
            assertFalse(Files.exists(note), "neither a plan nor a writer without the lock");

            apply(host, lease.epoch(), kubelet);
            apply(host, lease.epoch(), kubeadm);
            var text = Files.readString(note);
            assertTrue(text.contains(sha("one")) && text.contains(sha("two")), text);
            Files.writeString(note, text.replace(sha("one"), FORGED));
            assertEquals(FORGED, digest(host, kubelet), "the file is not read again");

            var time = Files.getLastModifiedTime(kubelet);
            Files.setLastModifiedTime(Files.writeString(kubelet, "eno"), time);
            assertEquals(sha("eno"), digest(host, kubelet), "the same inode, size and mtime");

            apply(host, lease.epoch(), kubelet);
            text = Files.readString(note);
            assertTrue(text.contains(sha("eno")) && text.contains(sha("two")) && !text.contains(FORGED), text);
            Files.writeString(note, "\0\0\n\n" + text.replace(sha("two"), "torn"));
            assertEquals(sha("two"), digest(host, kubeadm));
        }
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @MethodSource("shells")
    void aProgramIsNotedAsItArrives(List<String> shell) throws Exception {
        var ids = Files.readAttributes(folder, "unix:uid,gid");
        try (var host = new ShellConnection(Shells.host(shell), Elevation.NONE, folder + "/state");
                var lease = host.lease("test", false)) {
            for (var word : List.of("one", "two")) {
                var text = word.repeat(1 << 22); // takes more than a tick of the clock
                var file = Files.writeString(folder.resolve("program"), text);
                var write = new Op.WriteFile(
                        kubelet.toString(),
                        "0755",
                        ids.get("uid") + ":" + ids.get("gid"),
                        new Content.Local(file, text.length(), sha(text)));
                host.execute(new Batch(List.of(write), List.of(), lease.epoch()), Watch.NONE);
                assertEquals(1, Files.readAllLines(note).size());
                Files.writeString(note, Files.readString(note).replace(sha(text), FORGED));
                assertEquals(FORGED, digest(host, kubelet));
            }
        }
    }

    /** The note is made at 100.500. */
    @ParameterizedTest
    @CsvSource({
        "99, 900000000, true",
        "99, 000000000, true",
        "100, 089000000, true",
        "100, 500000000, false",
        "100, 000000000, false",
        "101, 100000000, false"
    })
    void aProgramAsYoungAsTheNoteIsNotNoted(int second, String fraction, boolean noted) throws Exception {
        var said = Functions.said(Script.text("reads")
                + Script.text("remember")
                + """
                S=%s W=$S
                fenced() { end=99999999999; "$@"; }
                stamps() { case $1 in *.new) echo 100 day 00:00:00.500000000 "$1" ;; *) echo %d day 00:00:00.%s "$1" ;; esac; }
                remember %s
                """.formatted(note.getParent(), second, fraction, kubelet));
        assertEquals(List.of("status 0"), said);
        assertEquals(noted, Files.readString(note).contains(sha("one")));
    }
}
