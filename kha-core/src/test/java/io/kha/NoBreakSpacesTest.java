package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.GivenValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Non-breaking spaces in the files beside a definition. In these texts, _ is such a space and ~ ends a line. */
class NoBreakSpacesTest {
    @TempDir
    private Path folder;

    private static String text(String written) {
        return written.replace('_', '\u00a0').replace('~', '\n') + "\n";
    }

    private static void names(int line, String said) {
        assertTrue(said.contains("line " + line + " has a non-breaking space (U+00A0)"), said);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            apiVersion:_v1~kind: Namespace~metadata: {name: web}          => 1
            apiVersion: v1~kind: Namespace~metadata:~  name:_web          => 4
            apiVersion: v1~kind: Namespace~metadata:~__name: web          => 4
            apiVersion: v1~kind: Namespace~metadata: {a: 😀,_name: web}   => 3
            apiVersion: v1~_~kind: Namespace~metadata: {name: web}        => 2
            apiVersion: "v1"_~kind: Namespace~metadata: {name: web}       => 1
            a: b~---~kind: List~items:~-_a: b                             => 5
            """)
    void manifestsAndValuesNameTheLine(String written, int line) {
        names(line, GivenManifest.of(text(written)).trouble());
        names(line, GivenValues.of(text(written)).trouble());
    }

    @ParameterizedTest
    @ValueSource(strings = {"5_km", "a:_b", "_a", "a_", "a_#b", "a_-_b"})
    void thoseWithinValuesStay(String written) {
        var value = written.replace('_', '\u00a0');
        var values = GivenValues.of(text("a: " + written + "~b: '" + written + "'~c: |-~  " + written + "~# d:_e"));
        assertEquals(Map.of("a", value, "b", value, "c", value), values.tree(), values::trouble);
    }

    @Test
    void aManifestThatPlansHaveAcceptedStillOpens() {
        var text = text("apiVersion: a/v1~kind: Note~metadata: {name: a}~lines:~- Attention:_chaud");
        assertEquals(new GivenManifest("", text, ""), GivenManifest.of(text));
    }

    @Test
    void configurationsAndKubeconfigsNameTheLine() throws IOException {
        Files.writeString(folder.resolve("policy.yaml"), text("apiVersion:_audit.k8s.io/v1~kind: Policy"));
        var definition = Files.writeString(folder.resolve("cluster.yaml"), """
                name: prod
                kubernetes: 1.36.4
                masters: [10.0.0.11]
                network: {bridge: 10.244.0.0/16}
                kubeadm: {auditPolicy: {file: policy.yaml}}
                """);
        names(1, Messages.of(assertThrows(InvalidClusterException.class, () -> Definition.read(definition))));

        var kubeconfig = Files.writeString(folder.resolve("config"), text("apiVersion:_v1~kind: Config"));
        var access = new Access(Secret.of("kind: Config\n"));
        names(1, Messages.of(assertThrows(KhaException.class, () -> access.writeTo(kubeconfig))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "masters:_~  hosts:~    m1: {ansible$host: 10.0.0.11}",
                "masters:~__hosts:~____m1:~______ansible$host:_10.0.0.11",
                "masters:~  vars:~    a:_b~  hosts:~    m1:~      ansible$host:_10.0.0.11"
            })
    void anInventoryReadsThemAsSpaces(String written) throws IOException {
        var file = Files.writeString(folder.resolve("hosts.yaml"), text(written).replace('$', '_'));
        var cluster = Cluster.of(
                "prod", c -> Inventory.read(file).addTo(c).kubernetes("1.36.4").network(Cni.bridge("10.244.0.0/16")));
        assertEquals("10.0.0.11", cluster.host("m1").address());
    }
}
