package io.kha.k8s;

import io.kha.Addons;
import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A plan holds the digests of its requests, so what kha adds to a manifest's objects must stay as it is. */
class EarlierPlanTest {
    private static final Cluster WEB = DnsTest.at("1.34.3").with(c -> c.addons(Addons.of(Manifests.of("web", """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: "nginx:1.29", ports: [{containerPort: 80, name: http}]}]}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
            """))));

    @Test
    void aPlanThat6edc1b59SavedForPortsWithoutAProtocolIsApplied() throws IOException {
        var saved = Files.readString(Path.of("src/test/resources/released/6edc1b59/ports.json"));
        try (var kha = Built.kha(SimulatedFleet.of(WEB.hosts()))) {
            kha.apply(Plan.read(WEB, saved)).orThrow();

            Converged.check(kha, WEB);
        }
    }
}
