package io.kha.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.objects.Unmet;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Op;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReadyDaemonsTest {
    private static final String NOTE = "a/Deployment/web=2 a/DaemonSet/csi=1";

    private static List<Op.AwaitCondition> waits(int ready) {
        return ReadyDaemons.waits(
                YamlTrees.read(
                        "{metadata: {namespace: a, name: csi}, status: {desiredNumberScheduled: 4, numberReady: %d}}"
                                .formatted(ready)),
                Map.of("back", NOTE, "stuck", NOTE, "unwanted", NOTE, "broken", "data/DaemonSet/csi=1"),
                Duration.ofMinutes(1));
    }

    private static String pod(String node, String ready) {
        return """
                - metadata: {namespace: a, name: csi-x, ownerReferences: [{kind: DaemonSet, name: csi, controller: true}]}
                  spec: {nodeName: %s}
                  status: {conditions: [{type: Ready, status: "%s"}]}
                """.formatted(node, ready);
    }

    @Test
    void onlyPodsThatWereReadyAreWaitedFor() {
        assertEquals(List.of(), waits(4));
        var pods = YamlTrees.read("items:\n" + pod("back", "True") + pod("stuck", "False") + pod("broken", "False"));
        assertEquals(
                List.of(Unmet.of("the DaemonSet's pod a/csi-x on stuck is not ready")),
                ReadyWorkloads.lacking(waits(1).getFirst(), pods.getFirst()));
    }

    @Test
    void onlyRecentCrashesCount() {
        var pod = YamlTrees.read(
                        "status: {containerStatuses: [{restartCount: 9, lastState: {terminated: {finishedAt: '2026-01-01T10:00:00Z'}}}]}")
                .getFirst();
        assertTrue(ReadyDaemons.keepsCrashing(pod, Instant.parse("2026-01-01T10:06:00Z")));
        assertFalse(ReadyDaemons.keepsCrashing(pod, Instant.parse("2026-01-01T11:00:00Z")));
    }
}
