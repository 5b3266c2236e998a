package io.kha.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.objects.Unmet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadyWorkloadsTest {
    private static final String DB = "shop/StatefulSet/db: 1 of 2 pods are ready";

    private static final Unmet UNMET = new Unmet("shop", "StatefulSet", "db", "1 of 2 pods are ready", "");

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static List<String> lacking(int before, String item) {
        var wait = ReadyWorkloads.waits(new TreeMap<>(Map.of("shop/StatefulSet/db", before)), Duration.ZERO)
                .getFirst();
        return ObjectConditions.lacking(wait, json("{'items': [" + item + "]}")).orElseThrow().stream()
                .map(Unmet::toString)
                .toList();
    }

    private static String db(int replicas, int ready) {
        return "{'metadata': {'namespace': 'shop', 'name': 'db'}, 'spec': {'replicas': %d}, 'status': {'readyReplicas': %d}}"
                .formatted(replicas, ready);
    }

    @Test
    void aWorkloadNeedsNoMorePodsThanItHadOrWants() {
        assertEquals(List.of(DB), lacking(2, db(3, 1)));
        assertEquals(List.of(), lacking(2, db(3, 2)));
        assertEquals(List.of(), lacking(2, db(1, 1)));
        assertEquals(List.of(), lacking(2, ""));
    }

    private static String explained(String pod, String events) {
        return new AwaitedPods(path -> json("{'items': [" + (path.endsWith("/pods") ? pod : events) + "]}"))
                .explained(List.of(UNMET))
                .getFirst()
                .toString();
    }

    @Test
    void theCauseComesFromAPodOrElseFromTheLastEvent() {
        var pod =
                "{'metadata': {'namespace': 'shop', 'name': 'db-1', 'ownerReferences': [{'controller': true, 'kind': 'StatefulSet', 'name': 'db'}]},"
                        + " 'spec': {'nodeName': 'w2'}, 'status': {'containerStatuses': [{'state': {'waiting': {'reason': 'ErrImagePull', 'message': 'not found'}}}]}}";
        var events =
                "{'lastTimestamp': '2026-02-01T00:00:00Z', 'reason': 'FailedCreate', 'message': 'exceeded quota'}, {'lastTimestamp': '2026-01-01T00:00:00Z', 'message': 'old'}";
        assertEquals(DB + "; the pod db-1 on w2 is not ready: ErrImagePull: not found", explained(pod, events));
        assertEquals(DB + "; FailedCreate: exceeded quota", explained("", events));
        assertEquals(List.of(UNMET), new AwaitedPods(_ -> "").explained(List.of(UNMET)));
        var known = List.of(UNMET.because("exceeded quota"));
        assertEquals(known, new AwaitedPods(_ -> json("{'items': [" + pod + "]}")).explained(known));
    }

    @Test
    void anyTextOfANoteIsReadAsCountsThatSurviveWriting() {
        var random = new Random(1);
        var parts = List.of(
                "a/Deployment/b=2 ",
                "a/Deployment/b=7",
                "a/Job/b=1",
                "a/ReplicaSet/c.d=",
                "99999999999",
                "3",
                " ",
                "\n",
                "../",
                "?");
        for (int i = 0; i < 500; i++) {
            var text = random.ints(8, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            var counts = ReadyWorkloads.counts(Stream.of(text));
            assertTrue(
                    counts.keySet().stream().allMatch(key -> key.matches("\\d*a/(Deployment/b|ReplicaSet/c\\.d)")),
                    text);
            assertEquals(counts, ReadyWorkloads.counts(Stream.of(ReadyWorkloads.note(counts))), text);
        }
        assertEquals(Map.of("a/Deployment/b", 7), ReadyWorkloads.counts(Stream.of(parts.get(1), parts.get(0))));
    }
}
