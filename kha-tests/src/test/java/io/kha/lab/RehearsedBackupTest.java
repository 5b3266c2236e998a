package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Secret;
import io.kha.SnapshotTimer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Rehearsals on one master, of backups that went through an S3 server. {@code KHA_LAB_S3} is a PATH with weed and rclone. */
@Tag("proof")
@Tag("bare")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RehearsedBackupTest extends OnTheLab {
    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";
    private static final String KEY =
            Base64.getEncoder().encodeToString("k".repeat(32).getBytes(StandardCharsets.UTF_8));
    private static final String REHEARSE = "rclone cat s3:backups/good | kha rehearse - --encryption-key backup.key";

    @TempDir
    private static Path home;

    private Process s3;

    private static Cluster encrypting(Cluster plain) {
        return plain.with(c -> c.kubeadm(k -> k.encryptionKeys(Secret.of(KEY))));
    }

    private List<String> shell(String line) {
        return List.of("bash", "-c", """
                set -eo pipefail
                cd "$0"
                unset "${!AWS_@}" "${!RCLONE_@}" # the user's settings are for other servers
                export HOME=$0 PATH=$PATH:$KHA_LAB_S3 RCLONE_CONFIG=/dev/null {AWS,RCLONE_CONFIG_S3}_{ACCESS_KEY_ID,SECRET_ACCESS_KEY}=lab
                export RCLONE_CONFIG_S3_{TYPE=s3,PROVIDER=SeaweedFS,ENDPOINT=http://127.0.0.1:8333}
                launcher=(java -Djava.io.tmpdir=tmp %s) login=(--key "$LAB_KEY" --known-hosts "$LAB_KNOWN_HOSTS")
                kha() { "${launcher[@]}" "$@" "${login[@]}"; }
                """.formatted(lab.get("KHA_LAB_LAUNCHER")) + line, home.toString());
    }

    private void run(int exit, String line, String... words) {
        var ran = Command.run(shell(line));
        System.out.println("$ " + line + "\n" + ran.out());
        assertEquals(exit, ran.exit(), ran.out());
        Stream.of(words).forEach(word -> assertTrue(ran.out().contains(word), word));
        assertFalse(ran.out().contains(KEY) || ran.out().contains("not-to-be-shown"));
    }

    private String onMaster(String command) {
        return script.ssh("master-1", command).strip();
    }

    /** The cluster's processes, and whatever a rehearsal could leave. */
    private String state() {
        return onMaster("pgrep -l '^(etcd|kube-|kubelet|exe|unshare)'; grep -ls kha-rehearsal /proc/[0-9]*/mounts;"
                + " find /run /tmp /var/tmp /var/lib/kha -xdev -name '*rehears*' -o -name 'snapshot*.db*' -o -path '/run/kha.*/i'; "
                + KUBECTL + "get secrets,crds,namespaces -A -o 'jsonpath={.items[*].metadata.resourceVersion}'");
    }

    /** The job of the manual, in this test's folder. */
    private static String nightlyJob() throws IOException {
        return Files.readString(Path.of("../docs/guides/recover/backups.md"))
                .split("## A nightly job", -1)[1]
                .split("```(sh)?", -1)[1]
                .replaceAll("/srv/prod|/var/lib/prometheus/node-exporter", ".")
                .replace("command kha \"$@\"", "\"${launcher[@]}\" \"$@\" \"${login[@]}\"");
    }

    @BeforeAll
    void startS3() throws IOException {
        run(0, "mkdir tmp s3; echo " + KEY + " >key; echo open-sesame >backup.key");
        s3 = new ProcessBuilder(
                        shell(
                                "exec weed server -ip=127.0.0.1 -dir=s3 -s3 -master.volumeSizeLimitMB=64 -volume.max=30 >s3.log 2>&1"))
                .start();
    }

    @AfterAll
    void stopS3() throws InterruptedException {
        s3.destroyForcibly().waitFor();
    }

    @Test
    @Order(1)
    void aGoodBackupPasses_andTheClusterNoticesNothing() throws IOException {
        var defined = encrypting(cluster);
        become(defined);
        Files.writeString(home.resolve("cluster.yaml"), Definition.toYaml(defined, _ -> Map.of("file", "key")));
        persistently("create", "-f", "src/test/resources/rehearsed.yaml");
        persistently("wait", "--for=condition=Established", "crd/shops.example.org");
        onMaster("echo '{\"apiVersion\": \"example.org/v1\", \"kind\": \"Shop\", \"metadata\": {\"name\": \"a\"}}' | "
                + KUBECTL + "create --validate=false -f -");
        var before = state();
        run(0, nightlyJob(), "passed on master-1", "Secrets were decrypted", " 1 shops.example.org", " 1 nodes");
        assertEquals(before, state());
        persistently("delete", "apiservice", "v1.extension.example.org");
    }

    @Test
    @Order(2)
    void withoutItsKey_itFails() throws IOException {
        var before = state();
        Files.writeString(home.resolve("keyless.yaml"), Definition.toYaml(cluster));
        run(2, REHEARSE + " -f keyless.yaml", "lacks an encryption key", "secrets cannot be read");
        assertEquals(before, state());
    }

    @Test
    @Order(3)
    void aDatabaseThatWasDamagedBeforeItsChecksumWasMade_fails() throws Exception {
        var before = state();
        kha.backup(encrypting(cluster), Backup.at(home.resolve("damaged.zip")));
        try (var zip = FileSystems.newFileSystem(home.resolve("damaged.zip"))) {
            var snapshot = zip.getPath("snapshot.db.gz");
            var whole = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(snapshot))).readAllBytes();
            var data = Arrays.copyOf(whole, whole.length - 32);
            Arrays.fill(data, data.length / 4, data.length / 2, (byte) 0);
            try (var out = new GZIPOutputStream(Files.newOutputStream(snapshot))) {
                out.write(data);
                out.write(MessageDigest.getInstance("SHA-256").digest(data));
            }
        }
        run(
                2,
                "rclone rcat s3:backups/damaged <damaged.zip; rclone cat s3:backups/damaged | kha rehearse -",
                "so it is damaged");
        assertEquals(before, state());
    }

    @Test
    @Order(4)
    void aKilledRehearsalLeavesNothing() throws IOException {
        var before = state();
        run(0, "rclone cat s3:backups/good >good");
        var killed = new ProcessBuilder(
                        shell("exec \"${launcher[@]}\" rehearse good --encryption-key backup.key \"${login[@]}\""))
                .start();
        try {
            eventually(
                    "the scratch apiserver runs",
                    Duration.ofMinutes(1),
                    () -> onMaster("pgrep -x exe >/dev/null || echo no"));
        } finally {
            killed.destroyForcibly();
        }
        eventually("nothing is left", Duration.ofSeconds(90), () -> state().equals(before) ? "" : state());
        run(0, "! find tmp -type f | grep .");
        clean(encrypting(cluster), "healthy", Duration.ofSeconds(10));
    }

    @Test
    @Order(5)
    void theOtherLayoutsRehearseATimersSnapshot() {
        var last = cluster;
        for (var layout : List.of(lab.stacked(cluster), lab.fromBinaries())) {
            kha.apply(kha.planReset(last)).orThrow();
            last = layout.with(c -> c.maintenance(m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(1)))));
            kha.apply(confirmed(kha.plan(last))).orThrow();
            var rehearsal = kha.rehearse(last, kha.snapshots(last).getFirst());
            System.out.println(rehearsal);
            assertTrue(rehearsal.passed() && rehearsal.objects() > 100);
        }
    }
}
