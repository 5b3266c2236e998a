package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Event;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Programs;
import io.kha.RunEvent;
import io.kha.Timeline;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What an apply waited for, by its events. */
class TimelineTest {
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1")
                    .workers("10.0.0.11")
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    @Test
    void theEndOfAStepLetsTheNextBegin() {
        var events = new ArrayList<RunEvent>();
        var timeline = Timeline.create();
        var fleet = SimulatedFleet.of(cluster);
        // Time passes on the hosts. They do not wait for a listener, so time that it adds may fall between steps.
        fleet.failAlways(
                point -> {
                    if (point.kind() == Point.Kind.PHASE) {
                        fleet.advance(Duration.ofSeconds(1));
                    }
                    return false;
                },
                Fault.exit(1, "never happens"));
        try (var kha = Kha.over(fleet, o -> o.listener(timeline).listener(events::add))) {
            kha.apply(kha.plan(cluster)).orThrow();
        }
        for (var event : events) {
            event.waitedFor().ifPresent(before -> assertTrue(ended(before), () -> event + " <- " + before));
        }
        assertEquals("ip-10-0-0-1 kubeadm/init", before(events, "ip-10-0-0-11", "kubeadm/join"));
        var page = timeline.toHtml();
        for (var part : List.of(
                "Apply to prod",
                "on 2 hosts and the API",
                ">ip-10-0-0-11<",
                "<td>the first control plane node is initialized</td>",
                "<title>the first control plane node is initialized (kubeadm/init): ",
                "class=\"chain\"",
                "class=\"rest\"")) {
            assertTrue(page.contains(part), () -> part + "\n" + page);
        }
        assertFalse(page.contains("class=\"bad\""), page);
    }

    @Test
    void aFailureKeepsItsLines_andHasItsRemedy() {
        var timeline = Timeline.create();
        var fleet = SimulatedFleet.of(cluster);
        fleet.failAlways(point -> point.op() != null, Fault.exit(1, "<first>\nsecond"));
        try (var kha = Kha.over(fleet, o -> o.listener(timeline))) {
            var failed = (Outcome.Failed) kha.apply(kha.plan(cluster));
            var elsewhere = Diagnostic.error("other", "no disk", "add one").withFailure("a/step", "", 1, "no disk");
            var both = timeline.toHtml(
                    new Outcome.Failed(List.of(elsewhere), 0, failed.remaining(), List.of(), List.of()));
            assertTrue(both.contains("no disk") && both.contains("&lt;first&gt;"), both);
            var page = timeline.toHtml(failed);
            assertTrue(page.contains("&lt;first&gt;\n") && page.contains("try again"), page);
            assertTrue(timeline.toHtml().contains("&lt;first&gt;\nsecond"));
        }
    }

    @Test
    void aSimulatedApplyShowsItsOrder_itsResult_andItsChanges() {
        var timeline = Timeline.simulated();
        var unmarked = Timeline.create();
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet, o -> o.listener(timeline).listener(unmarked))) {
            kha.apply(kha.plan(cluster)).orThrow();
            var upgrade = (Outcome.Applied) kha.apply(kha.plan(cluster.with(c -> c.kubernetes("1.36.4"))));

            var page = timeline.toHtml(upgrade);
            assertTrue(page.contains("Apply to prod (simulated): <b>succeeded</b>"), page);
            var counts = Pattern.compile("(\\d+) changes(?:, (\\d+) of them made by another step)?\\. (\\d+) steps")
                    .matcher(page);
            assertTrue(counts.find(), page);
            assertEquals(upgrade.changes(), Integer.parseInt(counts.group(1)));
            int along = counts.group(2) == null ? 0 : Integer.parseInt(counts.group(2));
            assertEquals(upgrade.changes(), along + Integer.parseInt(counts.group(3)));
            assertTrue(page.contains("<td>the control plane has the definition"), page);
            assertFalse(page.contains("<td>upgrade/") || page.contains("Took"), page);
            assertFalse(page.contains("width=\"1\" "), page);
            assertFalse(unmarked.toHtml().contains("simulated"));
        }
    }

    private static boolean ended(Event event) {
        return event instanceof Event.Ended || event instanceof Event.Proven;
    }

    private static String before(List<RunEvent> events, String host, String step) {
        return events.stream()
                .filter(event -> event.event().host().equals(host)
                        && event.event().step().equals(step))
                .findFirst()
                .flatMap(RunEvent::waitedFor)
                .map(before -> before.host() + " " + before.step())
                .orElse("nothing");
    }

    @Test
    void withoutEventsThereIsNothingToDraw() {
        assertTrue(Timeline.create().toHtml().contains("nothing to apply"));
    }
}
