package io.kha.internal.util;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.*;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The framing of answers, as RFC 9112 has it in 6.3 and 7.1. */
class AnswerTest {
    private static String body(String answer) throws IOException {
        return new String(
                new HttpAnswer(new ByteArrayInputStream(answer.getBytes(ISO_8859_1))).readAllBytes(), ISO_8859_1);
    }

    private static String randomBody(Random random) {
        var bytes = new byte[random.nextInt(300)];
        random.nextBytes(bytes);
        return new String(bytes, ISO_8859_1);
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
            var body = randomBody(random);
            var answer = framed(body, random);
            assertEquals(body, body(answer + "\r\n"), "seed " + seed);
            var at = random.nextInt(answer.length());
            assertThrows(EOFException.class, () -> body(answer.substring(0, at)), "seed " + seed);
            var damaged = answer.substring(0, at) + (char) random.nextInt(256) + answer.substring(at + 1);
            try {
                assertTrue(body(damaged).length() < damaged.length(), "seed " + seed);
            } catch (IOException e) {
                assertTrue(e instanceof ProtocolException || e instanceof EOFException, "seed " + seed);
            }
        }
    }

    @Test
    void theNextAnswerIsFound_howeverMuchOfABodyWasRead() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var body = randomBody(random);
            var first = framed(body, random);
            var trailer = first.contains("chunked") ? "A: b\r\n".repeat(random.nextInt(3)) + "\r\n" : "";
            var in = new ByteArrayInputStream((first + trailer + "HTTP/1.1 204\r\n\r\nrest").getBytes(ISO_8859_1));

            var answer = new HttpAnswer(in);
            assertTrue(body.startsWith(new String(answer.readNBytes(random.nextInt(400)), ISO_8859_1)), "seed " + seed);
            answer.skipRest();

            assertTrue(answer.keepsConnection(), "seed " + seed);
            assertEquals(-1, new HttpAnswer(in).read(), "seed " + seed);
            assertEquals("rest", new String(in.readAllBytes(), ISO_8859_1), "seed " + seed);
        }
    }

    @Test
    void aFieldMayBeFolded_andWhatIsNoneIsQuotedWithoutControlCharacters() throws IOException {
        assertEquals("a", body("HTTP/1.1 200 OK\r\nServer: a\r\n b\r\nContent-Length: 1\r\n\r\nab"));
        assertEquals(
                "the server does not speak HTTP (\"?[2J\")",
                assertThrows(ProtocolException.class, () -> body("HTTP/1.1 200 OK\r\n\u001b[2J\r\n\r\n"))
                        .getMessage());
    }

    @Test
    void withoutALengthTheBodyEndsWithTheConnection() throws IOException {
        assertEquals("all", body("HTTP/1.0 200 OK\n\nall"));
    }

    @Test
    void aHeadHasAnEnd() {
        assertThrows(ProtocolException.class, () -> body("HTTP/1.1 200 OK\r\n" + "a: b\r\n".repeat(300)));
        assertThrows(ProtocolException.class, () -> body("HTTP/1.1 100 Continue\r\n\r\n".repeat(300)));
        assertThrows(ProtocolException.class, () -> body("HTTP/1.1 200 OK\r\na: " + "b".repeat(70_000)));
    }
}
