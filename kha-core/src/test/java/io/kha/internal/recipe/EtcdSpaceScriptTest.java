package io.kha.internal.recipe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Needs;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.etcd.EtcdAlarmLifted;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code etcd-space} with this machine's etcd, on loopback. */
class EtcdSpaceScriptTest {
    private static final int QUOTA = 8 << 20;

    @TempDir
    Path folder;

    private @Nullable Process etcd;
    private List<String> etcdctl = List.of();

    private record Ran(int exit, String said) {}

    private static String freeUrl() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "http://127.0.0.1:" + socket.getLocalPort();
        }
    }

    @BeforeEach
    void start() throws Exception {
        var etcdProgram = Needs.program("etcd").toString();
        var etcdctlProgram = Needs.program("etcdctl").toString();
        var client = freeUrl();
        var peer = freeUrl();
        etcd = new ProcessBuilder(
                        etcdProgram,
                        "--data-dir=" + folder.resolve("data"),
                        "--quota-backend-bytes=" + QUOTA,
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        etcdctl = List.of(
                "env",
                "ETCDCTL_API=3",
                etcdctlProgram,
                "--endpoints=" + client,
                "--dial-timeout=30s",
                "--command-timeout=30s");
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (etcd != null) {
            etcd.destroyForcibly().waitFor();
        }
    }

    private Ran run(List<String> argv, byte[] input) throws Exception {
        var process = new ProcessBuilder(argv)
                .redirectErrorStream(true)
                .redirectInput(Files.write(folder.resolve("input"), input).toFile())
                .start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ran(process.waitFor(), said);
    }

    private Ran put(String key) throws Exception {
        return run(
                Stream.concat(etcdctl.stream(), Stream.of("put", key)).toList(),
                "x".repeat(1_000_000).getBytes(StandardCharsets.UTF_8));
    }

    private void fill(IntFunction<String> key) throws Exception {
        int written = 0;
        while (written < 100 && put(key.apply(written)).exit() == 0) {
            written++;
        }
        assertTrue(put("one more").said().contains("database space exceeded"));
    }

    private Ran script(String... arguments) throws Exception {
        var op = HostScript.of("etcd-space", arguments)
                .defining("etcdctl", etcdctl)
                .attached(Duration.ofMinutes(1), Map.of());
        return run(op.argv(), Objects.requireNonNull(op.input()).inline());
    }

    private Ran defragment(int most) throws Exception {
        return script("defragment", folder.toString(), String.valueOf(QUOTA), String.valueOf(most), "quota(BYTES)");
    }

    @Tag("slow")
    @Test
    void historyIsDropped_alsoByARunThatIsRepeated() throws Exception {
        fill(_ -> "the same");
        for (var ran :
                List.of(defragment(QUOTA / 2), defragment(QUOTA / 2), script(EtcdAlarmLifted.LIFT), put("after"))) {
            assertEquals(0, ran.exit(), ran.said());
        }
        assertEquals(new Ran(0, ""), defragment(0), "without the alarm it does nothing");
    }

    @Tag("slow")
    @Test
    void dataThatDoesNotFitNamesAQuota_andDeletingHelpsToo() throws Exception {
        fill(i -> "key-" + i);
        var ran = defragment(1_000_000);
        assertEquals(1, ran.exit(), ran.said());
        assertTrue(ran.said().contains("its quota of 8 MiB") && ran.said().contains("quota(1073741824)"), ran.said());
        var deleted = run(
                Stream.concat(etcdctl.stream(), Stream.of("del", "--prefix", "key-"))
                        .toList(),
                new byte[0]);
        for (var each : List.of(deleted, defragment(1_000_000), script(EtcdAlarmLifted.LIFT), put("after"))) {
            assertEquals(0, each.exit(), each.said());
        }
    }
}
