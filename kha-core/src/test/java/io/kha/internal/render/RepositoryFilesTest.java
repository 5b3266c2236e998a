package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.InvalidClusterException;
import io.kha.Secret;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepositoryFilesTest {
    private static final Chart CHART =
            Chart.of("shop", "oci://registry.example.org/charts/shop", "1.0.0").plainHttp(true);
    private static final Secret PASSWORD = Secret.of("swordfish");

    private static Cluster with(Chart chart) {
        return Cluster.of(
                "one",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .network(Cni.flannel("10.244.0.0/16"))
                        .images(images -> images.login("registry.example.org", "ops", PASSWORD))
                        .addons(Addons.of(chart)));
    }

    @Test
    void aRegistryWithoutTlsGetsNoLogin() {
        var plain = RepositoryFiles.of(CHART, with(CHART), "/run", "");
        assertTrue(plain.source().contains("--plain-http"));
        assertEquals(0, plain.files().size());
        var secure = RepositoryFiles.of(CHART.plainHttp(false), with(CHART), "/run", "");
        assertFalse(secure.source().contains("--plain-http"));
        assertEquals(1, secure.files().size());
    }

    @Test
    void plainHttpIsRefusedWithALoginOrAnotherRepository() {
        var https = Chart.of("shop", "https://charts.example.org/shop", "1.0.0").plainHttp(true);
        for (var chart : List.of(https, CHART.login("ops", PASSWORD))) {
            var refusal = assertThrows(InvalidClusterException.class, () -> with(chart));
            assertTrue(refusal.toString().contains(".plainHttp"), refusal::toString);
        }
    }
}
