package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Kubeadm;
import io.kha.Secret;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup has what the cluster runs with, whatever the definition of the nightly job says. */
class StaleDefinitionTest extends WithSnapshots {
    private static final String KEYS = "/srv/keys/encryption.yaml";

    @ParameterizedTest
    @ValueSource(strings = {"units", "binaries"})
    void theBackupFitsTheClusterAndNotTheDefinition(String layout) throws IOException {
        cluster = cluster.with(c -> c.kubeadm(k -> k.extraArgs(
                        Kubeadm.Component.APISERVER,
                        Map.of("encryption-provider-config", layout.equals("units") ? "/keys/encryption.yaml" : KEYS))
                .extraVolumes(
                        Kubeadm.Component.APISERVER,
                        layout.equals("units") ? List.of(new Kubeadm.Volume("/srv/keys", "/keys", true)) : List.of())));
        define(layout);
        start(SimulatedFleet.of(hosts));
        cluster.masters().forEach(master -> fleet.host(master.name()).write(KEYS, "the Secrets' keys"));
        apply(kha.plan(cluster));
        var stale = cluster.with(c -> c.kubernetes("1.35.1")
                .workers(hosts.get(3))
                .endpoint(Endpoint.vip("10.0.0.90"))
                .network(Cni.bridge("10.100.0.0/16"))
                .serviceSubnet("10.200.0.0/16")
                .dnsDomain("old.example")
                .kubeadm(k -> k.withoutExtraArgs(Kubeadm.Component.APISERVER, List.of("encryption-provider-config"))
                        .extraVolumes(Kubeadm.Component.APISERVER, List.of())));
        var backup = newFile();
        kha.backup(stale.with(c -> c.network(Cni.flannel("10.100.0.0/16"))), backup);
        host(0).delete(KEYS);
        says("a restore would need " + KEYS, refusal(() -> kha.backup(stale, newFile())));

        apply(kha.planRestore(cluster, backup));
        assertEquals("the Secrets' keys", host(0).text(KEYS));
    }

    @Test
    void theNamesOfKhasKeysComeFromTheMaster() throws IOException {
        var stale = cluster;
        cluster = cluster.with(c -> c.kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "="))));
        build("units");
        var backup = newFile();
        kha.backup(stale, backup);
        says(
                "need encryption keys that the definition lacks",
                kha.planRestore(stale, backup).errors());
        assertEquals(List.of(), kha.planRestore(cluster, backup).errors());
    }

    @Test
    void aNodeThatNoDefinitionNamesOutlastsARestore() throws IOException {
        var known = cluster;
        cluster = cluster.with(c -> c.workers(hosts.subList(4, 6)));
        build("units");
        var backup = newFile();
        kha.backup(known, backup);
        try (var zip = new ZipFile(backup.file().toFile())) {
            var about =
                    new String(zip.getInputStream(zip.getEntry("backup.json")).readAllBytes(), StandardCharsets.UTF_8);
            says("\"nodes\":[\"ip-10-0-0-1\",\"ip-10-0-0-6\"]", about); // all that earlier releases read
        }
        assertFalse(kha.planRestore(known, backup).diff().contains("nodes/ip-10-0-0-5"));
        assertEquals(List.of(), kha.planRestore(cluster, backup).errors());
    }
}
