package io.kha.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Host;
import io.kha.internal.shell.BackgroundThreads;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What an attempt to connect tells sshj. It opens no connection. */
class DialTest {
    private static int connectMillis(Duration timeout) {
        var settings = new Settings("root");
        settings.connectTimeout = timeout;
        var host = Host.of("here", "127.0.0.1");
        var dial = new Dial(settings, new Algorithms(), new Settings.Reached(host, host), new BackgroundThreads());
        return dial.client(null).getConnectTimeout();
    }

    @Test
    void a_connect_timeout_beyond_an_int_of_milliseconds_is_capped() {
        assertEquals(10_000, connectMillis(Duration.ofSeconds(10)));
        assertEquals(Integer.MAX_VALUE, connectMillis(Duration.ofDays(25))); // would be negative
        assertEquals(Integer.MAX_VALUE, connectMillis(Duration.ofMillis((1L << 32) + 1))); // would be 1 ms
    }
}
