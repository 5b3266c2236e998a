package io.kha.internal.objects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.util.YamlTrees;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutStatusTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment | '' | replicas: 1, updatedReplicas: 1, availableReplicas: 1 | '' | true
            Deployment | '' | replicas: 2, updatedReplicas: 1, availableReplicas: 2 | updatedReplicas is 1 of 2 | false
            DaemonSet | '' | desiredNumberScheduled: 2, updatedNumberScheduled: 2 | numberAvailable is 0 of 2 | false
            DaemonSet | updateStrategy: {type: OnDelete} | desiredNumberScheduled: 2 | '' | false
            StatefulSet | updateStrategy: {rollingUpdate: {partition: 1}} | readyReplicas: 1 | '' | true
            StatefulSet | '' | readyReplicas: 1, currentReplicas: 1, currentRevision: a, updateRevision: a | '' | true
            StatefulSet | '' | readyReplicas: 1, currentReplicas: 1, currentRevision: a, updateRevision: b | updatedReplicas is 0 of 1 | false
            ReplicationController | replicas: 2 | readyReplicas: 1 | '' | false
            ReplicationController | replicas: 2 | readyReplicas: 2 | '' | true
            """)
    void eachKindHasItsCounts(String kind, String spec, String status, String lack, boolean serves) {
        var workload = YamlTrees.read("{spec: {%s}, status: {%s}}".formatted(spec, status));
        var rollout = new RolloutStatus(kind, new Doc(workload.getFirst()));

        assertEquals(lack, rollout.lack().orElse(""));
        assertEquals(serves, rollout.serves());
    }
}
