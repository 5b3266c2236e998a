package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import io.kha.transport.Watch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Commands that share their limits answer as they do alone. */
class BriefCommandsTest {
    private static final Read.Command LAST = Read.command("uname");

    @TempDir
    Path folder;

    private List<CommandAnswer> answers(List<String> shell, Read<?>... reads) throws Exception {
        try (var c = new ShellConnection(Shells.host(shell), Elevation.NONE, folder + "/state")) {
            var answers = c.execute(Batch.reading(List.of(reads)), Watch.NONE).answers();
            return Stream.of(reads)
                    .map(read -> (CommandAnswer) answers.get(read))
                    .toList();
        }
    }

    private Read.Command cat(String name, String text) throws Exception {
        return Read.command("cat", Files.writeString(folder.resolve(name), text).toString());
    }

    @ParameterizedTest
    @MethodSource("io.kha.internal.shell.Shells#all")
    void oneShellStartsThemAll(List<String> shell) throws Exception {
        var missing = Read.command("cat", folder + "/missing");
        var all = answers(
                shell,
                Read.command("grep", "PPid", "/proc/self/status"),
                cat("it's $(odd)\n*", "\na\0b"),
                missing,
                Read.command("echo", "alone"),
                Read.command("sh", "-c", "exec grep ^PPid /proc/self/status", "running-pods"));
        assertTrue(all.get(0).out().startsWith("PPid"));
        assertEquals(all.get(0), all.get(4));
        assertEquals(new CommandAnswer(0, "\na\0b", ""), all.get(1));
        assertEquals(answers(shell, missing).getFirst(), all.get(2));
        assertEquals("alone\n", all.get(3).out());
    }

    @ParameterizedTest
    @MethodSource("io.kha.internal.shell.Shells#all")
    void muchOutputOfOneTakesNothingFromTheNext(List<String> shell) throws Exception {
        for (var large : List.of(cat("large", "x".repeat(300_000)), Read.command("cat", "/x".repeat(3000)))) {
            assertEquals(
                    List.of(answers(shell, large).getFirst(), new CommandAnswer(0, "Linux\n", "")),
                    answers(shell, large, LAST));
        }
    }

    @ParameterizedTest
    @MethodSource("io.kha.internal.shell.Shells#all")
    void aSlowCommandHoldsUpOnlyItsOwnQueue(List<String> shell) throws Exception {
        var file = folder + "/last";
        var reads = new ArrayList<Read<?>>();
        reads.add(new Read.Command(
                List.of("sh", "-c", "until [ -e \"$0\" ]; do sleep 0.05; done", file), Duration.ofSeconds(5)));
        Stream.of("a", "b", "c", "d").forEach(word -> reads.add(Read.command("echo", word)));
        reads.add(Read.command("touch", file));
        assertEquals(
                List.of(0, 0, 0, 0, 0, 0),
                answers(shell, reads.toArray(Read<?>[]::new)).stream()
                        .map(CommandAnswer::exit)
                        .toList());
    }

    @Test
    void errorsThatEndAtTheLimitTakeNothingFromOtherReads() throws Exception {
        int marks = 3 * "\nkha- \n".length() + 3 * 32 + "c0.ec1.ewhole".length();
        int fitting = 4096 - marks - "cat: /: File name too long\n".length();
        for (int length = fitting - 2; length <= fitting + 2; length++) {
            var all = answers(List.of(), Read.command("cat", "/" + "x".repeat(length)), LAST, Read.command("true"));
            assertEquals(new CommandAnswer(0, "", ""), all.get(2));
        }
    }

    @Test
    @Tag("slow")
    void oneThatHangsTakesNothingFromTheNext() throws Exception {
        var pipe = folder + "/pipe";
        assertEquals(0, new ProcessBuilder("mkfifo", pipe).start().waitFor());
        var all = answers(List.of(), new Read.Command(List.of("cat", pipe), Duration.ofSeconds(5)), LAST);
        assertEquals(CommandAnswer.NO_TIME, all.get(0).exit());
        assertEquals("Linux\n", all.get(1).out());
    }
}
