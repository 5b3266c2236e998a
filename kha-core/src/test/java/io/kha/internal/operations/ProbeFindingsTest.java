package io.kha.internal.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.transport.CommandAnswer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What follows from the output of a deep verification's pods, where simulated hosts do not give it. */
class ProbeFindingsTest {
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2").masters("10.0.0.1").workers("10.0.0.2").network(Cni.bridge("10.244.0.0/16")));

    /** The findings if the pods of all nodes say the same. */
    private static List<String> found(Cluster cluster, String output) {
        var findings = new ProbeFindings(cluster);
        for (var node : cluster.hosts()) {
            findings.add(
                    new ProbePod("pod", node, "pause", List.of(), 1500),
                    "peer",
                    new CommandAnswer(0, "signal ok\n", ""),
                    new CommandAnswer(0, output, ""));
        }
        return findings.all().stream()
                .map(it -> it.diagnostic().severity() + " " + it.diagnostic().check())
                .toList();
    }

    @Test
    void aSilentUpstreamIsToldOnce_andIsNoErrorAtASiteWithoutANameServer() {
        var output = "name ok\nupstream silent\n";
        assertEquals(List.of("ERROR deep/upstream"), found(cluster, output));
        assertEquals(
                List.of("ERROR deep/upstream"), found(cluster.with(c -> c.dns(d -> d.upstream("10.0.0.53"))), output));
        assertEquals(
                List.of("WARNING deep/upstream"), found(cluster.with(c -> c.dns(d -> d.upstream("10.0.0.1"))), output));
    }

    @Test
    void aSignalThatOnlyExecMayNotSendIsNamed() {
        assertEquals(List.of("ERROR deep/signals", "ERROR deep/signals"), found(cluster, "signal Permission denied\n"));
    }
}
