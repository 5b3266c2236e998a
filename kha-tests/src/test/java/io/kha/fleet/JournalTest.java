package io.kha.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import io.kha.fixtures.Plans;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of {@code bin/fleet} find what they look for. */
@Tag("slow")
class JournalTest {
    private final Plan plan =
            Plans.of(Definitions.cluster("one"), List.of(step("a"), step("b")), List.of(), 0, List.of());

    private static PlannedStep step(String what) {
        return new PlannedStep(
                what,
                "",
                "m",
                "",
                List.of(new PlannedOp("write", what, Map.of(), 1, "11", "")),
                false,
                List.of(),
                "",
                List.of());
    }

    private static Journal.Entry entry(String writer, String what) {
        return new Journal.Entry(writer, "m", what, "11");
    }

    @Test
    void aWriterAfterItsSuccessorOverlaps() {
        assertFalse(new Journal(List.of(entry("x", "a"), entry("x", "a"), entry("y", "b"))).overlaps());
        assertTrue(new Journal(List.of(entry("x", "a"), entry("y", "b"), entry("x", "a"))).overlaps());
    }

    @Test
    void anotherOperationHostOrContentIsUnapproved() {
        var others = List.of(
                entry("x", "c"), new Journal.Entry("x", "w", "a", "11"), new Journal.Entry("x", "m", "a", "22"));
        assertEquals(others, new Journal(others).unapproved(plan));
    }

    @Test
    void onlyTheLastStepOfAWriterCountsAsInterrupted() {
        var journal = new Journal(List.of(entry("x", "a"), entry("x", "b"), entry("y", "a"), entry("y", "b")));
        assertEquals(List.of(entry("y", "a"), entry("y", "b")), journal.repeated(plan));
        assertFalse(journal.inInterruptedStep(entry("y", "a"), plan));
        assertTrue(journal.inInterruptedStep(entry("y", "b"), plan));
    }

    private static Journal.Entry identity(String writer, String host, String content) {
        return new Journal.Entry(writer, host, "write /var/lib/kha/identity 0644", content);
    }

    private static boolean lastIsAllowed(Journal.Entry... entries) {
        return new Journal(List.of(entries)).isIdentityBeforeKeys(entries[entries.length - 1]);
    }

    @Test
    void onlyALaterWriterMayReplaceAnIdentityAndOnlyOnAHostWithoutAKey() {
        var key = entry("y", "write /etc/kubernetes/pki/sa.key 0600");
        var first = identity("x", "m", "A");
        var second = identity("y", "m", "B");
        assertTrue(lastIsAllowed(first, entry("x", "a"), second));
        assertFalse(lastIsAllowed(first, entry("x", "a"), entry("y", "a")));
        assertFalse(lastIsAllowed(first, first));
        assertFalse(lastIsAllowed(first, second, key, identity("z", "m", "B")));
        var worker = identity("x", "w", "A");
        assertTrue(lastIsAllowed(first, worker, second, key, identity("z", "w", "B")));
        assertFalse(lastIsAllowed(first, worker, second, key, identity("z", "w", "C")));
    }

    @Test
    void hostsInAnotherProcessRecordAnApply(@TempDir Path folder) throws IOException {
        try (var server =
                        new ChildProcess(folder.resolve("log"), List.of("-XX:TieredStopAtLevel=1"), HostServer.class);
                var hosts = new RemoteHosts((int) server.greeting(), "one");
                var kha = Kha.over(hosts)) {
            var whole = kha.plan(Definitions.cluster("one"));
            kha.apply(whole).orThrow();
            var journal = (Journal) hosts.ask(Messages.Verb.JOURNAL);
            assertEquals(1, journal.writers());
            assertEquals(List.of(), journal.unapproved(whole));
        }
    }
}
