package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Event;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Programs;
import io.kha.Progress;
import io.kha.internal.simulation.host.Copies;
import io.kha.step.Recipe;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Op;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.Watch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated hosts hand programs on, and the bytes that leave the controller are counted. */
class HandedOnTest {
    private static final int SIZE = 300_000;
    private static final List<String> PROGRAMS = List.of("kubeadm", "kubectl", "kubelet");
    private static final long ONE_COPY = (long) SIZE * PROGRAMS.size();
    private static final Recipe FILES = Recipe.of(Recipe.standard(null).placements().stream()
            .filter(placement -> placement.step().id().equals("kubernetes/files"))
            .toList());

    private final List<String> warnings = new ArrayList<>();
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();
    private Cluster cluster;
    private SimulatedFleet fleet;

    @BeforeEach
    void define(@TempDir Path folder) throws IOException {
        for (var name : PROGRAMS) {
            Files.writeString(folder.resolve(name), "#!/bin/sh\n#" + name + " ".repeat(SIZE - 11 - name.length()));
        }
        cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .workers(IntStream.range(11, 30)
                                .mapToObj(i -> "10.0.0." + i)
                                .toArray(String[]::new))
                        .network(Cni.none("10.244.0.0/16"))
                        .programs(Programs.folder(folder)));
        fleet = SimulatedFleet.of(cluster);
    }

    private void apply(int parallelism) {
        apply(fleet, parallelism);
    }

    private void apply(Transport transport, int parallelism) {
        try (var kha = Kha.over(
                transport,
                o -> (parallelism == 1 ? o.executor(Runnable::run) : o)
                        .parallelism(parallelism)
                        .recipe(FILES))) {
            var lines = Progress.to(new PrintStream(progress, true, StandardCharsets.UTF_8));
            kha.apply(kha.plan(cluster), event -> {
                        lines.accept(event);
                        if (event instanceof Event.Warned) {
                            warnings.add(event.toString());
                        }
                    })
                    .orThrow();
            assertTrue(kha.plan(cluster).isEmpty());
        }
        assertFalse(fleet.hosts().stream().anyMatch(Copies::listens));
    }

    private long sent() {
        return fleet.hosts().stream()
                .mapToLong(host -> host.parts().copies.fromController)
                .sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    void twentyHostsCostOneCopy(int parallelism) {
        apply(parallelism);
        assertEquals(ONE_COPY, sent());
        assertEquals(List.of(), warnings);
        assertEquals(1, notices());
    }

    @Test
    void aConnectionThatPassesOnAnotherWatchCostsOneCopyToo() {
        var wrapping = new ForwardingTransport(fleet) {
            @Override
            protected Connection wrap(Host host, Connection connection) {
                return new ForwardingConnection(connection) {
                    @Override
                    public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                        return super.execute(batch, Watch.NONE);
                    }
                };
            }
        };
        apply(wrapping, 16);
        assertEquals(ONE_COPY, sent());
    }

    @Test
    void aDefinitionThatUsesThePortGetsEverythingFromTheController() {
        cluster = cluster.with(c -> c.kubeadm(k -> k.bindPort(10222)));
        fleet = SimulatedFleet.of(cluster);
        apply(1);
        assertEquals(20 * ONE_COPY, sent());
        assertEquals(List.of(), warnings);
        assertEquals(0, notices());
    }

    private long notices() {
        return progress.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains("sshd at port 10222") && line.contains("--no-handover"))
                .count();
    }

    @Test
    void aBlockedHostGetsItsOwnCopy_withOneWarning() {
        fleet.host("ip-10-0-0-20").parts().copies.blocked = true;
        apply(1);
        assertEquals(2 * ONE_COPY, sent());
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(
                warnings.getFirst()
                        .startsWith(
                                "ip-10-0-0-20: kubernetes/files: WARNING: the machine that runs kha sends files to this host directly, because it cannot fetch them from ip-10-0-0-"),
                warnings::toString);
    }

    @Test
    void ifNobodyReachesTheFirstHost_anotherServes() {
        fleet.host("ip-10-0-0-1").parts().copies.blocked = true;
        apply(1);
        assertEquals(2 * ONE_COPY, sent());
    }

    @Test
    void aSourceThatLosesItsLeaseIsReplaced() {
        fleet.failAt(point -> writes(point, "ip-10-0-0-1", "/usr/bin/kubelet"), Fault.lostBefore());
        apply(1);
        assertTrue(sent() <= 2 * ONE_COPY, () -> sent() + " bytes");
    }

    @Test
    void nothingListensAfterTheControllerWasKilled() {
        fleet.killAt(point -> writes(point, "ip-10-0-0-15", "/usr/bin/kubectl")
                && fleet.hosts().stream().anyMatch(Copies::listens));
        assertThrows(Killed.class, () -> apply(1));
        assertFalse(fleet.hosts().stream().anyMatch(Copies::listens));
        apply(1);
        assertEquals(2 * ONE_COPY, sent());
    }

    @Test
    void nothingListensAfterAFailedStep_whileKhaIsStillOpen() {
        fleet.failAlways(point -> writes(point, "ip-10-0-0-15", "/usr/bin/kubectl"), Fault.exit(1, "no"));
        try (var kha = Kha.over(fleet, o -> o.recipe(FILES))) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(cluster)));
            assertFalse(fleet.hosts().stream().anyMatch(Copies::listens));
        }
    }

    private static boolean writes(Point point, String host, String path) {
        return point.host().equals(host)
                && point.op() instanceof Op.WriteFile write
                && write.path().equals(path);
    }
}
