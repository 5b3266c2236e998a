package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster of the first release, whose nginx and keepalived are the packages' units. {@code KHA_LAB_RELEASED} is that release's class path. */
@Tag("proof")
@Tag("kept")
class FirstReleaseTest extends OnTheLab {
    @Test
    void noRequestIsRefusedDuringItsFirstApply() throws Exception {
        ReleasedClusterTest.released("Build");
        assertEquals("active", script.ssh(holder(), "systemctl is-active nginx").strip());
        var plan = kha.plan(cluster);
        assertTrue(plan.steps().stream().anyMatch(step -> step.id().equals("endpoint/nginx")), plan::summary);

        try (var load = Load.onApi(cluster, script.ssh("master-1", "cat /etc/kubernetes/pki/ca.crt"))) {
            become(cluster);
            pause(Duration.ofSeconds(5));
            load.assertNoneRefused(2); // the VIP leaves its master, and then at most one more
        }
    }
}
