package io.kha.examples.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.kha.ClusterStatus;
import io.kha.ErrorCode;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.KhaException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** The HTTP API. kha's values go out as they are, since Jackson writes them in kha's documented form. */
@RestController
class PlanController {
    private static final Map<ErrorCode, Integer> STATUS = Map.of(
            ErrorCode.NOT_ALLOWED, 403, ErrorCode.NOT_FOUND, 404, ErrorCode.LOCKED, 409, ErrorCode.LOCAL_IO, 500);

    record Review(UUID id, String summary, String diff, List<Highlight> highlights, List<String> losses) {}

    /** What a pull request needs: the new text of the definition, its diff, and the plan for it. */
    record Proposal(String definition, String diff, Review plan) {}

    private final Clusters clusters;
    private final PlanStore store;

    PlanController(Clusters clusters, PlanStore store) {
        this.clusters = clusters;
        this.store = store;
    }

    @PostMapping("/plans")
    Review create(InputStream body) throws IOException {
        var definition = new String(body.readNBytes(1 << 20), UTF_8);
        if (body.read() != -1) {
            throw ErrorCode.INVALID_DEFINITION.exception("a definition may have at most 1 MiB");
        }
        return review(clusters.plan(definition));
    }

    @PostMapping("/plans/{id}/workers")
    Proposal addWorker(@PathVariable UUID id, @RequestParam String address, @RequestParam Optional<String> name) {
        var before = store.get(id).definition();
        var after =
                clusters.withWorker(before, name.map(it -> Host.of(it, address)).orElse(Host.of(address)));
        var patch = DiffUtils.diff(lines(before), lines(after));
        var diff = UnifiedDiffUtils.generateUnifiedDiff("a/cluster.yaml", "b/cluster.yaml", lines(before), patch, 3);
        return new Proposal(after, String.join("\n", diff) + "\n", review(clusters.plan(after)));
    }

    /** Keeps carriage returns, and marks a last line that has no line end, so that {@code git apply} takes the diff. */
    private static List<String> lines(String text) {
        var mark = text.endsWith("\n") ? "" : "\n\\ No newline at end of file";
        var lines = new ArrayList<>(List.of(text.replaceFirst("\n\\z", "").split("\n", -1)));
        lines.add(lines.removeLast() + mark);
        return lines;
    }

    @GetMapping("/plans/{id}")
    Review review(@PathVariable UUID id) {
        var plan = clusters.load(id);
        var losses = plan.destroys().stream().map(Object::toString).distinct().toList();
        return new Review(id, plan.summary(), plan.diff(), plan.highlights(), losses);
    }

    @PostMapping("/plans/{id}/run")
    void approve(@PathVariable UUID id, @RequestBody List<String> confirmedLosses) {
        if (!review(id).losses().equals(confirmedLosses)) {
            throw ErrorCode.UNSAFE_CHANGE.exception("confirm the losses exactly as /plans/" + id + " lists them");
        }
        clusters.start(id);
    }

    @GetMapping("/plans/{id}/run")
    Map<String, Object> state(@PathVariable UUID id) {
        var entry = store.get(id);
        return Map.of("approved", entry.approved(), "outcome", entry.outcome());
    }

    @DeleteMapping("/plans/{id}/run")
    void cancel(@PathVariable UUID id) {
        clusters.cancel(id);
    }

    @GetMapping("/plans/{id}/status")
    ClusterStatus status(@PathVariable UUID id) {
        return clusters.status(id);
    }

    /** Holds the request's thread until the run ends, or a write shows that the client has left. */
    @GetMapping("/plans/{id}/events")
    void events(@PathVariable UUID id, HttpServletResponse response) throws IOException, InterruptedException {
        var run = clusters.run(id).orElse(null);
        var sent = 0;
        for (var ended = false; run != null && !ended; ) {
            ended = run.ended().await(100, TimeUnit.MILLISECONDS);
            while (sent < run.events().size()) {
                send(response, "progress", run.events().get(sent++));
            }
        }
        send(response, "end", state(id));
    }

    private static void send(HttpServletResponse response, String name, Object data) throws IOException {
        var event = "event: " + name + "\ndata: " + JsonMapper.shared().writeValueAsString(data) + "\n\n";
        response.setContentType("text/event-stream");
        response.getOutputStream().write(event.getBytes(UTF_8));
        response.flushBuffer();
    }

    /** The code decides the HTTP status; no message is parsed. */
    @ExceptionHandler
    ResponseEntity<KhaException> error(KhaException e) {
        return ResponseEntity.status(STATUS.getOrDefault(e.code(), e.retryable() ? 503 : 422))
                .contentType(MediaType.APPLICATION_JSON)
                .body(e);
    }
}
