package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The example service in a JVM of its own, and a client of its API. */
final class ServiceProcess implements AutoCloseable {
    static final Path JAR = Path.of("../kha-examples/service/target/cluster-service.jar");
    static final String TOKEN = UUID.randomUUID().toString();
    private static final Pattern STARTED = Pattern.compile("(?s)started on port (\\d+).*ACCEPTING_TRAFFIC");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process process;
    final int port;

    ServiceProcess(Path data, String... options) throws Exception {
        var log = Files.createTempFile(JAR.getParent(), "service-", ".log");
        var builder = new ProcessBuilder("java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", JAR.toString());
        builder.command().addAll(List.of("--server.port=0", "--kha.data=" + data));
        builder.command().add("--logging.level.org.springframework.boot.availability=debug");
        builder.command().addAll(List.of(options));
        builder.environment().put("KHA_TOKEN", TOKEN);
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        var started = STARTED.matcher("");
        for (int turn = 0; !started.reset(Files.readString(log)).find(); turn++) {
            if (process.waitFor(100, TimeUnit.MILLISECONDS) || turn == 1200) {
                close();
                throw new IllegalStateException("the service did not start:\n" + Files.readString(log));
            }
        }
        port = Integer.parseInt(started.group(1));
    }

    HttpResponse<Stream<String>> send(String token, String method, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", body.startsWith("[") ? "application/json" : "application/yaml")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofLines());
    }

    JsonNode expect(int status, String method, String path, String body) throws Exception {
        var response = send(TOKEN, method, path, body);
        var text = response.body().collect(Collectors.joining("\n"));
        assertEquals(status, response.statusCode(), text);
        return parse(text);
    }

    JsonNode get(String path) throws Exception {
        return expect(200, "GET", path, "");
    }

    /** Returns the path of a new plan. */
    String plan(String definition) throws Exception {
        return "/plans/"
                + expect(200, "POST", "/plans", definition).required("id").asString("");
    }

    void approve(String plan) throws Exception {
        expect(200, "POST", plan + "/run", get(plan).required("losses").toString());
    }

    Stream<JsonNode> events(String plan) throws Exception {
        var response = send(TOKEN, "GET", plan + "/events", "");
        assertEquals(List.of("text/event-stream"), response.headers().allValues("Content-Type"));
        return response.body().filter(line -> line.startsWith("data: ")).map(line -> parse(line.substring(6)));
    }

    /** Follows a run to its end, and returns the outcome, which must be of this kind. */
    JsonNode await(String plan, String kind) throws Exception {
        var outcome = last(events(plan)).required("outcome");
        assertEquals(kind, outcome.path("outcome").asString(""), outcome::toString);
        return outcome;
    }

    /** Sends SIGTERM while a client follows the run. The run must stay approved, and the JVM end within a pod's grace period. */
    void terminateDuring(String plan) throws Exception {
        var events = events(plan);
        var begun = System.nanoTime();
        process.destroy();
        var end = last(events);
        assertEquals(143, process.waitFor());
        var millis = (System.nanoTime() - begun) / 1_000_000;
        System.out.println("    the service ended " + millis + " ms after SIGTERM");
        assertTrue(millis < 30_000);
        assertTrue(end.required("approved").asBoolean(false), end::toString);
    }

    private static JsonNode last(Stream<JsonNode> events) {
        return events.reduce((_, later) -> later).orElseThrow();
    }

    private static JsonNode parse(String text) {
        return assertDoesNotThrow(() -> JSON.readTree(text), text);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
