package io.kha.internal.step;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AgendaTest {
    @Test
    void aFormerVipStaysWhileAddonsWait() {
        assertTrue(Agenda.follows("settings/former-vip", "chart-ready/web"));
        assertFalse(Agenda.follows("drains/ended", "chart-ready/web"));
    }
}
