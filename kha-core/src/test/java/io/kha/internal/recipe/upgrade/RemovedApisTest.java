package io.kha.internal.recipe.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class RemovedApisTest {
    @Test
    void onlyApisThatThisReleaseRemovesAreNamed() {
        var metrics = """
                # TYPE apiserver_requested_deprecated_apis gauge
                apiserver_requested_deprecated_apis{group="",removed_release="",resource="endpoints",subresource="",version="v1"} 1
                apiserver_requested_deprecated_apis{group="batch",removed_release="1.25",resource="cronjobs",subresource="status",version="v1beta1"} 1
                apiserver_requested_deprecated_apis{group="autoscaling",removed_release="1.26",resource="horizontalpodautoscalers",subresource="",version="v2beta2"} 1
                """;
        assertEquals(
                List.of("cronjobs of batch/v1beta1"),
                RemovedApis.used(metrics, "1.25").toList());
    }
}
