package io.kha.examples.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of {@code bin/fleet} find what they look for. */
class JournalTest {
    private final Plan plan =
            Plan.of(Definitions.cluster("one"), List.of(step("a"), step("b")), List.of(), 0, List.of());

    private static PlannedStep step(String what) {
        return new PlannedStep(
                what, "", "m", "", List.of(new PlannedOp("write", what, Map.of(), 1, "11", "")), false, List.of(), "");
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

    @Test
    void anIdentityMayBeReplacedOnlyBeforeTheFirstKey() {
        var identity = "write /var/lib/kha/identity 0644";
        var key = "write /etc/kubernetes/pki/sa.key 0600";
        var again = entry("y", identity);
        var early =
                new Journal(List.of(entry("x", identity), entry("x", "a"), again, entry("y", "a"), entry("y", key)));
        assertTrue(early.isIdentityBeforeKeys(again));
        assertFalse(early.isIdentityBeforeKeys(entry("y", "a")));
        assertFalse(new Journal(List.of(entry("x", identity), entry("x", key), again)).isIdentityBeforeKeys(again));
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
