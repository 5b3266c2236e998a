package io.kha.ssh;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.internal.shell.BackgroundThreads;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class BoundedTest {
    /** Otherwise the wait would go on to its end, and the host would seem to be silent. */
    @Test
    void anErrorIsThrownAtOnceAndAsItIs() {
        var missing = new NoClassDefFoundError("org/example/Missing");
        Callable<String> work = () -> {
            throw missing;
        };
        var background = new BackgroundThreads();
        var limit = Duration.ofMinutes(1);
        assertSame(
                missing,
                assertThrows(NoClassDefFoundError.class, () -> Bounded.call(background, "a", limit, work, () -> {})));
        assertSame(
                missing,
                assertThrows(NoClassDefFoundError.class, () -> Bounded.open(background, "a", limit, work, _ -> {})));
    }
}
