package io.kha.internal.recipe.workloads;

import static io.kha.internal.recipe.workloads.GivenWorkloads.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.KhaException;
import io.kha.Loss;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoutineLossesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''     | other | true | true
            Memory | other | true | false
            Memory | safe-to-evict | false | true
            ''     | safe-to-evict | true | false
            ''     | safe-to-evict-local-volumes | logs,tmp | false
            ''     | safe-to-evict-local-volumes | logs | true
            """)
    void aScratchVolumeIsNoLoss(String medium, String annotation, String value, boolean lost) {
        var pod = json("{spec: {volumes: [{name: 'tmp', emptyDir: {medium: '" + medium + "'}}]}}");
        pod.withObject("/metadata/annotations").put("cluster-autoscaler.kubernetes.io/" + annotation, value);
        assertEquals(lost, Workloads.losesData(pod));
    }

    @ParameterizedTest
    @CsvSource({
        "shop/ConfigMap/a, true",
        "ClusterRole/Namespace, true",
        "shop/PersistentVolumeClaim/a, false",
        "PersistentVolume/a, false",
        "Namespace/shop, false",
        "CustomResourceDefinition/a.example.org, false",
        "shop/?/a, false"
    })
    void objectsThatHoldDataAreNeverAccepted(String name, boolean accepted) {
        for (var kind : List.of(Loss.OBJECT, Loss.OBJECT_DATA, Loss.CHANGE_BY_HAND)) {
            assertEquals(accepted, Loss.accepting(List.of(kind)).test(Loss.of(kind, "", name, "", "")));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"host", "etcd-data", "encryption-key", "snapshots", "volume", "network", "unknown", "unexplained"
            })
    void someKindsAreNeverAccepted(String kind) {
        assertFalse(Loss.of(kind, "m1", "m1", "", "").isAcceptable());
        var refusal = assertThrows(KhaException.class, () -> Loss.accepting(List.of(kind)));
        assertTrue(refusal.getMessage().contains("can never be accepted"), refusal::getMessage);
    }
}
