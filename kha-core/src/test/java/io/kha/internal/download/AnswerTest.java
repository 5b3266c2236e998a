package io.kha.internal.download;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.*;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The framing of answers, as RFC 9112 has it in 6.3 and 7.1. */
class AnswerTest {
    private static String body(String answer) throws IOException {
        return new String(new Answer(new ByteArrayInputStream(answer.getBytes(ISO_8859_1))).readAllBytes(), ISO_8859_1);
    }

    private static String framed(String body, Random random) {
        var text = new StringBuilder(random.nextBoolean() ? "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n" : "");
        text.append(random.nextBoolean() ? "HTTP/1.1 200 OK\r\n" : "HTTP/1.1 200\r\n");
        if (random.nextBoolean()) {
            return text + "content-LENGTH:" + body.length() + " \r\n\r\n" + body;
        }
        text.append("Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n");
        for (int at = 0, size; at < body.length(); at += size) {
            size = 1 + random.nextInt(body.length() - at);
            text.append(String.format(random.nextBoolean() ? "%x\r\n" : "%04X;a=b\r\n", size));
            text.append(body, at, at + size).append("\r\n");
        }
        return text + "0\r\n";
    }

    @Test
    void aBodyComesWholeOrFails() throws IOException {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var body = new String(Downloading.bytes(random.nextInt(300), seed), ISO_8859_1);
            var answer = framed(body, random);
            assertEquals(body, body(answer + "\r\n"), "seed " + seed);
            var at = random.nextInt(answer.length());
            assertThrows(EOFException.class, () -> body(answer.substring(0, at)), "seed " + seed);
            var damaged = answer.substring(0, at) + (char) random.nextInt(256) + answer.substring(at + 1);
            try {
                assertTrue(body(damaged).length() < damaged.length(), "seed " + seed);
            } catch (IOException e) {
                assertTrue(e instanceof Failed || e instanceof EOFException, "seed " + seed);
            }
        }
    }

    @Test
    void withoutALengthTheBodyEndsWithTheConnection() throws IOException {
        assertEquals("all", body("HTTP/1.0 200 OK\n\nall"));
    }

    @Test
    void aHeadHasAnEnd() {
        assertThrows(Failed.class, () -> body("HTTP/1.1 200 OK\r\n" + "a: b\r\n".repeat(300)));
        assertThrows(Failed.class, () -> body("HTTP/1.1 100 Continue\r\n\r\n".repeat(300)));
        assertThrows(Failed.class, () -> body("HTTP/1.1 200 OK\r\na: " + "b".repeat(70_000)));
    }
}
