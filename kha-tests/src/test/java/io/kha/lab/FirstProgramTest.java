package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.examples.FirstProgram;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the example {@link FirstProgram} on bare hosts, with flannel. */
@Tag("proof")
@Tag("bare")
class FirstProgramTest extends OnTheLab {
    @Test
    void buildsTheCluster() {
        assertTrue(!kha.plan(cluster).isEmpty(), "this lab is not bare");
        FirstProgram.main(new String[0]);

        var same = FirstProgram.cluster(lab);
        var second = kha.plan(same);
        assertTrue(second.isEmpty(), second::diff);
        assertEquals(same.hosts().size(), second.executions());
        for (var host : cluster.hosts()) { // the lab knows them by its own names
            eventually("flannel's link on " + host, Duration.ofMinutes(1), () -> {
                var links = script.ssh(host.name(), "ip -o link show type vxlan");
                return links.contains("flannel.1") ? "" : "only " + links;
            });
        }
        eventually("every master reaches the pods", Duration.ofMinutes(1), this::unreached);
    }
}
