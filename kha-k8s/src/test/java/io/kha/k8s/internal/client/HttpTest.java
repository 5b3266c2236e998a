package io.kha.k8s.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.transport.ApiAnswer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpTest {
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private ApiAnswer answer(String head, String body) throws IOException {
        var bytes = (head.replace("\n", "\r\n") + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8);
        return new Http(new ByteArrayInputStream(bytes), sent).ask(Request.get("/x"), "/x", Map.of());
    }

    @Test
    void aRequestIsSentAsItIsMeant() throws IOException {
        var headers = new LinkedHashMap<String, String>();
        headers.put("Host", "10.0.0.80:8443");
        headers.put("Authorization", "Bearer t");
        var request = Request.of(
                "PATCH", "/a?s=b c\u00e4", "application/merge-patch+json", "{}".getBytes(StandardCharsets.UTF_8));
        var server = new ByteArrayInputStream(
                "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        assertEquals(new ApiAnswer(200, ""), new Http(server, sent).ask(request, request.pathAndQuery(), headers));
        assertEquals("""
                PATCH /a?s=b%20c%C3%A4 HTTP/1.1
                Host: 10.0.0.80:8443
                Authorization: Bearer t
                Accept: application/json
                Accept-Encoding: gzip
                Content-Type: application/merge-patch+json
                Content-Length: 2

                {}""", sent.toString(StandardCharsets.UTF_8).replace("\r\n", "\n"));
    }

    /** Answers of every form that there is, one after another on one connection, which comes in pieces of any size. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void whatAServerSaysIsReadWhateverItsForm(long seed) throws IOException {
        var random = new Random(seed);
        var stream = new ByteArrayOutputStream();
        var expected = new ArrayList<ApiAnswer>();
        for (int i = 0; i < 200; i++) {
            var text = "\u00e4{\r\n0}".repeat(random.nextInt(random.nextInt(10) == 0 ? 20_000 : 20));
            expected.add(write(stream, random, text));
        }
        var http = new Http(new Pieces(stream.toByteArray(), random), sent);
        for (var each : expected) {
            assertTrue(http.lasting());
            assertEquals(each, http.ask(Request.get("/x"), "/x", Map.of()));
        }
    }

    private static ApiAnswer write(ByteArrayOutputStream to, Random random, String text) throws IOException {
        if (random.nextInt(5) == 0) {
            to.writeBytes("HTTP/1.1 103 Early Hints\r\nLink: </x>\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        }
        if (random.nextInt(10) == 0) {
            to.writeBytes("HTTP/1.1 204 No Content\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return new ApiAnswer(204, "");
        }
        var body = text.getBytes(StandardCharsets.UTF_8);
        var head = new StringBuilder("HTTP/1.1 404 Not Found\r\nDate:\r\n");
        if (random.nextBoolean()) {
            head.append("Content-Encoding: gzip\r\n");
            var packed = new ByteArrayOutputStream();
            try (var gzip = new GZIPOutputStream(packed)) {
                gzip.write(body);
            }
            body = packed.toByteArray();
        }
        if (random.nextBoolean()) {
            to.writeBytes((head + "content-length:  " + body.length + " \r\n\r\n").getBytes(StandardCharsets.UTF_8));
            to.writeBytes(body);
        } else {
            to.writeBytes((head + "Transfer-Encoding: chunked\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            chunks(to, random, body);
        }
        return new ApiAnswer(404, text);
    }

    private static void chunks(ByteArrayOutputStream to, Random random, byte[] body) {
        for (int at = 0; at < body.length; ) {
            int n = Math.min(1 + random.nextInt(5000), body.length - at);
            to.writeBytes(
                    "%x%s\r\n".formatted(n, random.nextBoolean() ? "" : ";a=b").getBytes(StandardCharsets.UTF_8));
            to.write(body, at, n);
            to.writeBytes("\r\n".getBytes(StandardCharsets.UTF_8));
            at += n;
        }
        to.writeBytes(
                ("0\r\n" + (random.nextBoolean() ? "" : "Audit-Id: x\r\n") + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    /** A stream that gives as little at a time as it likes. */
    private static final class Pieces extends InputStream {
        private final InputStream in;
        private final Random random;

        Pieces(byte[] bytes, Random random) {
            this.in = new ByteArrayInputStream(bytes);
            this.random = random;
        }

        @Override
        public int read() throws IOException {
            return in.read();
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            return in.read(to, offset, Math.min(length, 1 + random.nextInt(3000)));
        }
    }

    @Test
    void anAnswerWithoutALengthEndsWithTheConnection() throws IOException {
        var http =
                new Http(new ByteArrayInputStream("HTTP/1.0 200 OK\r\n\r\nok".getBytes(StandardCharsets.UTF_8)), sent);
        assertEquals(new ApiAnswer(200, "ok"), http.ask(Request.get("/x"), "/x", Map.of()));
        assertFalse(http.lasting());
    }

    @Test
    void howLongAServerWantsToBeLeftAloneIsNoted() throws IOException {
        var request = Request.get("/x");
        for (var each :
                Map.of("7", 7, "600", 32, "Wed, 21 Oct 2026 07:28:00 GMT", 0).entrySet()) {
            var said =
                    "HTTP/1.1 429 Too Many Requests\r\nRetry-After: " + each.getKey() + "\r\nContent-Length: 0\r\n\r\n";
            new Http(new ByteArrayInputStream(said.getBytes(StandardCharsets.UTF_8)), sent)
                    .ask(request, "/x", Map.of());
            assertEquals(Duration.ofSeconds(each.getValue()), request.later());
        }
    }

    @Test
    void whatIsCutOffIsNoAnswer() {
        for (var said : List.of("", "HTTP/1.1 2", "HTTP/1.1 200 OK\r\nContent-Len")) {
            var server = new ByteArrayInputStream(said.getBytes(StandardCharsets.UTF_8));
            assertThrows(IOException.class, () -> new Http(server, sent).ask(Request.get("/x"), "/x", Map.of()), said);
        }
        assertThrows(IOException.class, () -> answer("HTTP/1.1 200 OK\nContent-Length: 5", "1234"));
        assertThrows(IOException.class, () -> answer("HTTP/1.1 200 OK\nTransfer-Encoding: chunked", "4\r\n1234\r\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"SSH-2.0-OpenSSH_9.2", "HTTP/2 200", "HTTP/1.1 200 OK\nContent-Length: -1", "HTTP/1.1 200 OK\nno"
            })
    void whatIsNotHttpIsToldSo(String head) {
        var e = assertThrows(IOException.class, () -> answer(head, "\r\n\r\n"));
        assertTrue(String.valueOf(e.getMessage()).startsWith("the server does not speak HTTP"), e.getMessage());
    }
}
