package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Drill;
import io.kha.DrillAct;
import io.kha.DrillReport;
import io.kha.Event;
import io.kha.Failover;
import io.kha.Leader;
import io.kha.RunEvent;
import io.kha.Timeline;
import io.kha.fixtures.Needs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages with time lines, in Chromium: every text is inside of its picture, and none covers another. */
@Tag("slow")
class PagesTest {
    private static final Instant NOW = Instant.parse("2026-01-15T08:00:00Z");

    /** Writes what is wrong into the title. */
    private static final String LOOK = """
            <script>
            const wrong = [];
            for (const svg of document.querySelectorAll('svg.time')) {
              const all = svg.getBoundingClientRect();
              const texts = [...svg.querySelectorAll('text')].map(t => [t.textContent, t.getBoundingClientRect()]);
              if (texts.length < 5) wrong.push('only ' + texts.length + ' texts');
              texts.forEach(([text, a], i) => {
                if (a.left < all.left - 1 || a.right > all.right + 8 || a.top < all.top - 2 || a.bottom > all.bottom + 2) wrong.push(text + ' is outside');
                for (const [other, b] of texts.slice(i + 1))
                  if (a.left < b.right && b.left < a.right && a.top + 3 < b.bottom && b.top + 3 < a.bottom) wrong.push(text + ' covers ' + other);
              });
            }
            document.title = 'wrong: ' + (wrong.join(', ') || 'nothing');
            </script>""";

    @TempDir
    private Path folder;

    /** The drill ends long after its short parts, or with them. */
    @ParameterizedTest
    @ValueSource(ints = {300, 184})
    void ofADrill(int seconds) throws Exception {
        var parts = List.of(
                Drill.CONTROLLER_MANAGER,
                Drill.SCHEDULER,
                Drill.APISERVER,
                Drill.LOAD_BALANCER,
                Drill.KEEPALIVED,
                Drill.ETCD,
                Drill.HOST);
        var acts = new ArrayList<DrillAct>();
        for (var part : parts) {
            var at = acts.isEmpty() ? NOW : acts.getLast().ended();
            var ended = at.plusSeconds(acts.size() < 3 ? 60 : 1); // a load balancer is back at once
            var failover = new Failover("a", at, Optional.of("b"), Optional.of(Duration.ofSeconds(3)));
            acts.add(new DrillAct(part, at, ended, List.of(failover), List.of(), List.of()));
        }
        var sent = new ArrayList<DrillReport.Request>();
        var terms = new ArrayList<DrillReport.Term>();
        for (int second = 0; second < seconds; second++) {
            var at = NOW.plusSeconds(second);
            sent.add(new DrillReport.Request(at, Duration.ofMillis(second * 5L), second != 150));
            for (var component : second % 50 == 0 ? List.of(Leader.VIP, Leader.ETCD) : List.<String>of()) {
                terms.add(new DrillReport.Term(component, second % 100 == 0 ? "a" : "b", at, at.plusSeconds(49)));
            }
        }
        var report = new DrillReport(
                "prod",
                NOW,
                NOW.plusSeconds(seconds),
                0,
                0,
                acts,
                Map.of(),
                Optional.empty(),
                false,
                List.of(),
                sent,
                terms);
        assertEquals("nothing", wrong(report.toHtml()));
    }

    @Test
    void ofAnApply() throws Exception {
        var timeline = Timeline.create();
        for (int i = 0; i < 60; i++) {
            var step = new Event.Ended("master-" + i % 3, "step/" + i, "run", 0, Duration.ofSeconds(i % 7));
            timeline.accept(RunEvent.of(
                    "prod", "1", NOW.plusSeconds(i), step.took(), new Event.Began(step.host(), step.step(), "run")));
            timeline.accept(RunEvent.of("prod", "1", NOW.plusSeconds(i + i % 3), step.took(), step));
        }
        assertEquals("nothing", wrong(timeline.toHtml()));
    }

    private String wrong(String page) throws Exception {
        var chromium = Needs.program("chromium");
        var file = Files.writeString(folder.resolve("page.html"), page.replace("</body>", LOOK + "</body>"));
        var process = new ProcessBuilder(
                        chromium.toString(),
                        "--headless",
                        "--no-sandbox", // or root cannot start it; the page is ours
                        "--disable-gpu",
                        "--user-data-dir=" + folder.resolve("profile"),
                        "--dump-dom",
                        file.toUri().toString())
                .redirectError(folder.resolve("log").toFile())
                .start();
        var dom = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), () -> dom);
        var title = Pattern.compile("<title>wrong: (.*)</title>").matcher(dom);
        return title.find() ? title.group(1) : "the page was not looked at: " + dom;
    }
}
