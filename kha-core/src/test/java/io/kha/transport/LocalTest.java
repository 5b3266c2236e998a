package io.kha.transport;

import io.kha.Host;
import io.kha.fixtures.Needs;
import io.kha.testing.TransportKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LocalTest {
    @Tag("slow")
    @Test
    void passesTheKit() throws Exception {
        Needs.root();
        TransportKit.verify(Local.machine(), Host.of("here", "127.0.0.1"));
    }
}
