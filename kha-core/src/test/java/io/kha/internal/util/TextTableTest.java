package io.kha.internal.util;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TextTableTest {
    @Test
    void aKeptFirstColumnStaysWholeBesideLongHostNames() {
        var host = "master-1.prod.example.org";
        var line = new TextTable()
                .keepingFirstColumn()
                .row("controller-manager", host, host, "after", "API outage", "healthy in")
                .toString()
                .stripTrailing();
        assertTrue(line.startsWith("controller-manager  "), line);
        assertEquals(80, line.length(), line);
    }
}
