package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import io.kha.Progress;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts whose coreutils and sudo are written in Rust, as Ubuntu's are since 25.10, and a user who gives a password to sudo. */
@Tag("proof")
@Tag("bare")
class RustProgramsTest extends OnTheLab {
    @Test
    void theMainJobIsDone() {
        script.rust();
        assertTrue(script.ssh(masters().getFirst(), "stat --version").contains("uutils"));
        try (var dev = Kha.over(lab.ssh("dev").sudoPassword(SudoTest.PASSWORD))) {
            dev.apply(dev.plan(cluster), Progress.console()).orThrow();
            clean("healthy", Duration.ofMinutes(3));
            assertEquals("", dev.plan(cluster).diff().replaceFirst(".*: no changes\\s*", ""));
        }
    }
}
