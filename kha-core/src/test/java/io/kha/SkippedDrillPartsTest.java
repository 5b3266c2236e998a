package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Why a drill leaves a part out. */
class SkippedDrillPartsTest {
    private final Cluster.Builder builder = Cluster.builder("prod")
            .kubernetes("1.36.2")
            .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
            .workers("10.0.0.11")
            .endpoint(Endpoint.nodeProxy())
            .network(Cni.flannel("10.244.0.0/16"));

    @Test
    void onlyAProgramIsToldToGiveAPowerSwitch() {
        var command = builder.build(Wording.COMMAND);
        var why = "only the Java API can power off a host, not the kha command";
        assertEquals(why, Drill.of(command, _ -> {}).skipped().get(Drill.HOST));
        var refusal = assertThrows(
                IllegalArgumentException.class, () -> Drill.of(command, options -> options.parts(Drill.HOST)));
        assertTrue(refusal.toString().endsWith(why), refusal::toString);

        var skipped = Drill.of(builder.build(), _ -> {}).skipped();
        assertTrue(skipped.toString().contains("call power(..)"), skipped::toString);
    }
}
