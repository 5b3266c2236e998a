package io.kha.internal.util;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CorefileTest {
    private static final List<String> SERVERS = List.of("10.0.0.2", "[fd00::2]:5353");

    /** Lines that look like braces or like the line that is searched. */
    private static final List<String> OTHERS = List.of(
            "errors",
            "# forward . 10.9.9.9 }",
            "health {\n lameduck 5s\n }",
            "forward other.example 10.8.8.8",
            "template IN A x {\n answer \"{{ .Name }} \\\" } # \n60 IN A 10.0.0.9\"\n }",
            "log . {remote}",
            "hosts {\n forward . inner\n }",
            "");

    @Test
    void anEditChangesNothingButTheServers() {
        var random = new Random(1);
        for (int i = 0; i < 300; i++) {
            var lines = new ArrayList<>(OTHERS.subList(random.nextInt(OTHERS.size()), OTHERS.size()));
            lines.add(List.of("forward . @", "proxy . @ # ours", "forward . @ {\n max_concurrent 1000\n }")
                    .get(random.nextInt(3)));
            Collections.shuffle(lines, random);
            var blocks = new ArrayList<>(List.of(
                    List.of(".", ".:53", "dns://.:53").get(random.nextInt(3)) + " {\n" + String.join("\n", lines)
                            + "\n}\n",
                    ".:5353 {\n forward . 10.7.7.7\n}\n",
                    "(snippet) {\n forward . 10.6.6.6\n}\n",
                    "import custom/*.server\n"));
            Collections.shuffle(blocks, random);
            var text = String.join("", blocks).replace("\n", random.nextBoolean() ? "\n" : "\r\n");
            var file = new Corefile(text.replace("@", "/etc/resolv.conf"));

            assertEquals(List.of("/etc/resolv.conf"), file.servers(Corefile.ROOT), text);
            assertEquals(
                    text.replace("@", String.join(" ", SERVERS)),
                    file.forwarding(Corefile.ROOT, SERVERS).text());
            var zoned = file.forwarding("corp.example", SERVERS);
            assertEquals(SERVERS, zoned.servers("corp.example"));
            assertEquals(file, zoned.without("corp.example"));
        }
    }

    @Test
    void aBlockThatDoesNotForwardGetsTheLine() {
        assertEquals(
                ".:53 {\n    errors\n    forward . 10.0.0.2\n}",
                new Corefile(".:53 {\n    errors\n}")
                        .forwarding(Corefile.ROOT, List.of("10.0.0.2"))
                        .text());
    }

    @Test
    void aBlockOfSeveralZonesIsShared() {
        var file = new Corefile("a.example:53,\nB.example. {\n}\nc.example {\n}\n");
        assertTrue(file.shares("a.example") && file.shares("b.example") && file.has("c.example"));
        assertFalse(file.shares("c.example") || file.has(Corefile.ROOT));
    }
}
