package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaintenanceWindowTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            22:00-04:00,               2026-01-01T22:00:00Z, 2026-01-02T04:00:00Z
            22:00-04:00,               2026-01-02T03:59:59Z, 2026-01-02T04:00:00Z
            22:00-04:00,               2026-01-02T04:00:00Z,
            22:00-04:00,               2026-01-02T21:59:00Z,
            01:00-04:00,               2026-01-02T04:05:00Z,
            20:00-00:00,               2026-01-02T23:00:00Z, 2026-01-03T00:00:00Z
            22:00-04:00 Europe/Berlin, 2026-03-28T21:00:00Z, 2026-03-29T02:00:00Z
            """)
    void onlyAnOpenWindowHasAnEnd(String window, Instant now, Instant end) {
        assertEquals(
                Optional.ofNullable(end),
                MaintenanceWindow.parse(window, ZoneOffset.UTC).end(now));
    }

    @Test
    void utcIsNamed() {
        assertEquals(
                "07:00-07:30 UTC",
                MaintenanceWindow.parse("07:00-07:30", ZoneOffset.UTC).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "04:00", "25:00-04:00", "04:00-04:00", "22:00-04:00 Mars"})
    void otherTextsAreRefused(String text) {
        assertThrows(KhaException.class, () -> MaintenanceWindow.parse(text, ZoneOffset.UTC));
    }
}
