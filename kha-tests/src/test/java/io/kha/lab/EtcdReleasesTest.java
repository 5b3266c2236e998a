package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Etcd;
import io.kha.Plan;
import io.kha.RunFailedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * An external etcd from 3.5 to 3.7. {@code KHA_LAB_ETCD} names a folder with the folders 3.5, 3.6 and 3.7, each with etcd, etcdctl and
 * etcdutl of a release that the next one can follow.
 */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EtcdReleasesTest extends OnTheLab {
    private static final Map<String, String> SMALL = Map.of("quota-backend-bytes", String.valueOf(24 << 20));

    private Cluster on(String minor) {
        return on(minor, Map.of());
    }

    private Cluster on(String minor, Map<String, String> flags) {
        return cluster.with(c -> c.etcd(Etcd.external()
                .programs(Path.of(System.getenv("KHA_LAB_ETCD"), minor))
                .extraArgs(flags)));
    }

    private void runs(String minor, Map<String, String> flags) {
        become(on(minor, flags));
        var members = kha.status(on(minor, flags)).etcd();
        assertEquals(
                List.of(minor),
                members.stream()
                        .map(member -> member.version().orElseThrow().substring(0, minor.length()))
                        .distinct()
                        .toList());
        assertEquals(masters().size(), members.size());
    }

    private static void refuses(Plan plan, String reason) {
        System.out.println(plan.errors());
        assertTrue(plan.errors().toString().contains(reason), plan::summary);
    }

    /** The binaries of 3.7 do not name their release, so only the apply can ask them. No member may restart. */
    private void stops(Cluster wanted, String reason) {
        var before = processes();
        var stopped = assertThrows(
                RunFailedException.class, () -> kha.apply(kha.plan(wanted)).orThrow());
        assertTrue(stopped.getMessage().contains(reason), stopped::getMessage);
        assertEquals(before, processes());
    }

    private List<String> processes() {
        return masters().stream().map(host -> script.ssh(host, "pidof etcd")).toList();
    }

    @Test
    @Order(1)
    void theMembersGoTo36() {
        runs("3.5", Map.of());
        persistently("create", "secret", "generic", "oldest");
        stops(on("3.7"), "3.6");
        refuses(kha.plan(on("3.6", Map.of("enable-v2", "true"))), "enable-v2");
        runs("3.6", Map.of());
        persistently("get", "secret", "oldest");
        kha.backup(on("3.6"), Backup.at(file("3.6.backup")));
    }

    @Test
    @Order(2)
    void theyGoTo37WithEntriesOf35InTheirLogs() {
        stops(on("3.7", Map.of("experimental-initial-corrupt-check", "true")), "experimental-");
        runs("3.7", SMALL);
        persistently("get", "secret", "oldest");
    }

    @Test
    @Order(3)
    void theAlarmOf37IsFoundAndCleared() {
        var random = random(1);
        var bytes = new byte[700_000];
        var full = IntStream.range(0, 100).anyMatch(i -> {
            random.nextBytes(bytes);
            return kubectl(
                            new String[] {i == 0 ? "create" : "replace", "--validate=false", "-f", "-"},
                            "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"large\"},\"data\":{\"a\":\"%s\"}}"
                                    .formatted(Base64.getEncoder().encodeToString(bytes)))
                    .out()
                    .contains("database space exceeded");
        });
        assertTrue(full, "etcd does not become full");
        var findings = kha.verify(on("3.7", SMALL)).findings().toString();
        assertTrue(findings.contains("alarm NOSPACE"), findings);
        letTheAlarmStand();
        become(on("3.7", SMALL));
        persistently("delete", "secret", "large");
    }

    @Test
    @Order(4)
    void aBackupIsRestoredByALaterEtcd_andNotByAnEarlierOne() {
        var newest = on("3.7", SMALL);
        persistently("create", "secret", "generic", "newest");
        var backup = Backup.at(file("3.7.backup"));
        kha.backup(newest, backup);
        refuses(kha.planRestore(on("3.6"), backup), "3.7");

        kha.apply(kha.planRestore(newest, Backup.at(file("3.6.backup")))).orThrow();
        clean(newest, "healthy", Duration.ofMinutes(3));
        assertEquals(
                "secret/oldest", persistently("get", "secrets", "-o", "name").strip());
    }
}
