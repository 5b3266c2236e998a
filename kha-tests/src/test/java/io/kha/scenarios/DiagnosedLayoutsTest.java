package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Archives;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A diagnosis finds what each layout has in its own places. */
class DiagnosedLayoutsTest {
    @SlowAfterFirstCase
    @ParameterizedTest
    @CsvSource({
        "INIT, files/etc/kubernetes/manifests/etcd.yaml, journal/kha-nginx.log",
        "EXTERNAL, journal/kha-etcd.log, files/etc/containerd/config.toml",
        "DOCKER, containers/kha-etcd.log, journal/docker.log",
        "STACKED, files/etc/kubernetes/manifests/etcd.yaml, journal/kha-keepalived.log",
        "BINARIES, journal/kube-apiserver.log, files/etc/systemd/system/kube-apiserver.service"
    })
    @TakesTurns
    void itHasTheirPartsAndNoKey(Layout layout, String one, String another, @TempDir Path folder) throws IOException {
        var cluster = layout.cluster(folder);
        try (var kha = Built.kha(Built.fleet(cluster))) {
            var diagnosis = kha.diagnose(cluster, folder.resolve("diagnosis.zip"));

            assertEquals(List.of(), diagnosis.missing());
            assertEquals(kha.verify(cluster).toString(), diagnosis.report().toString());
            var archive = Archives.read(diagnosis.file());
            assertEquals(
                    kha.status(cluster).toString().strip(),
                    archive.get("status.txt").strip());
            var master = "hosts/" + cluster.masters().getFirst().name() + "/";
            assertTrue(
                    archive.keySet().containsAll(List.of(master + one, master + another)), archive.keySet()::toString);
            archive.forEach(
                    (name, text) -> assertFalse(text.contains("PRIVATE KEY") || text.contains("key-data"), name));
        }
    }
}
