package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.render.SnapshotUnits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timer for snapshots in a definition, and the times that it comes to. */
class SnapshotTimerDefinitionTest {
    private static final SnapshotTimer HOURLY = SnapshotTimer.every(Duration.ofHours(1));

    private static Cluster.Builder with(SnapshotTimer timer) {
        return Cluster.builder("prod")
                .kubernetes("1.36.2")
                .programs(Programs.present())
                .masters("10.0.0.1")
                .network(Cni.flannel("10.244.0.0/16"))
                .maintenance(m -> m.snapshots(timer));
    }

    private static List<String> refused(Cluster.Builder builder) {
        return assertThrows(InvalidClusterException.class, builder::build).problems().stream()
                .filter(Diagnostic::isError)
                .map(Diagnostic::where)
                .toList();
    }

    @Test
    void itIsWrittenAndReadAgain() {
        for (var timer :
                List.of(HOURLY, SnapshotTimer.every(Duration.ofDays(1)).keep(7).folder("/srv/snapshots"))) {
            var cluster = with(timer).build();
            assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
        }
    }

    @Test
    void onlyTheWordNoneTurnsSnapshotsOff() {
        var off = with(HOURLY).maintenance(Maintenance::noSnapshots).build();
        var yaml = Definition.toYaml(off);
        assertTrue(yaml.contains("snapshots: none"), yaml);
        assertEquals(off, Definition.parse(yaml));
        assertEquals(with(HOURLY).build(), off.with(c -> c.maintenance(m -> m.snapshots(HOURLY))));

        var guess = yaml.replace("snapshots: none", "snapshots: false");
        var said = assertThrows(InvalidClusterException.class, () -> Definition.parse(guess));
        assertTrue(said.getMessage().contains("write snapshots: none"), said::getMessage);
    }

    @Test
    void badValuesAreRefusedAtOnce() {
        assertEquals(
                List.of("maintenance.snapshots.every", "maintenance.snapshots.keep", "maintenance.snapshots.folder"),
                refused(with(SnapshotTimer.every(Duration.ofMinutes(45)).keep(0).folder("snapshots"))));
        assertEquals(
                List.of("maintenance.snapshots"),
                refused(with(HOURLY).etcd(Etcd.existing(e -> e.endpoints("https://10.0.0.50:2379")))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0S", "PT-1H", "PT30S", "PT90M", "PT5H", "P2D", "PT1M0.5S"})
    void anIntervalThatNoCalendarRepeatsIsRefused(String every) {
        assertEquals(List.of("maintenance.snapshots.every"), refused(with(SnapshotTimer.every(Duration.parse(every)))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/tmp/a", "/srv/../etc", "/var/lib/etcd", "/var/lib/kha/mine", "/etc/kubernetes"})
    void aFolderThatIsTakenOrDoesNotLastIsRefused(String folder) {
        assertEquals(List.of("maintenance.snapshots.folder"), refused(with(HOURLY.folder(folder))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PT1M  | 1 | *:*:20
        PT30M | 0 | *:00,30:00
        PT20M | 2 | *:13,33,53:20
        PT1H  | 1 | *:20:00
        PT8H  | 2 | 05,13,21:20:00
        P1D   | 2 | 16:00:00
        """)
    void threeMembersShareTheInterval(String every, int member, String times) {
        var unit = SnapshotUnits.timer(Duration.parse(every), member, 3);
        assertTrue(unit.contains("OnCalendar=*-*-* " + times + " UTC\n"), unit);
    }

    @Test
    void aWrongWordNamesNone_andOnlyAMisspellingGetsTheEdit(@TempDir Path folder) throws IOException {
        var yaml = """
                name: t
                kubernetes: 1.36.2
                masters: [10.0.0.11]
                network: {flannel: 10.244.0.0/16}
                maintenance: {snapshots: %s}
                """;
        var file = Files.writeString(folder.resolve("cluster.yaml"), yaml.formatted("non"));
        var error = assertThrows(InvalidClusterException.class, () -> Definition.read(file))
                .diagnostics()
                .getFirst();
        assertEquals("\"non\" is neither the word none nor a mapping", error.what());
        var _ = Definition.write(file, error.remedies().getFirst());
        assertEquals(yaml.formatted("none"), Files.readString(file));

        var other = assertThrows(InvalidClusterException.class, () -> Definition.parse(yaml.formatted("on")))
                .diagnostics()
                .getFirst();
        assertTrue(other.remedy().startsWith("write none to turn this off, {} for the defaults"), other::remedy);
    }
}
