package io.kha.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Definition;
import io.kha.Kha;
import io.kha.Secret;
import io.kha.k8s.PlainServer;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Eight of ten public configurations of k0sctl, kubeone, kubekey and kubespray need no file but the definition. The
 * others, Algueron/terraform-kubernetes-cluster and deepsquare-io/ClusterFactory, have Kubernetes 1.22 and 1.23, which
 * kha does not download. Manifests and charts are stand-ins, so this does not show that their values work.
 */
class PublicConfigurationsTest {
    private static final Path DEFINITIONS = Path.of("src/test/resources/public-configurations");

    static List<String> definitions() throws IOException {
        try (var files = Files.list(DEFINITIONS)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("definitions")
    void theDefinitionAloneIsPlanned(String name, @TempDir Path empty) throws IOException {
        var text = Files.readString(DEFINITIONS.resolve(name));
        assertFalse(
                Pattern.compile("[\\s\"'\\[](/|~/|\\.\\./)").matcher(text).find(), "a path leaves the empty folder");
        try (var site = new PlainServer(exchange -> {
            var standIn = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: stand-in-%x}\n"
                    .formatted(exchange.getRequestURI().hashCode());
            exchange.sendResponseHeaders(200, standIn.length());
            exchange.getResponseBody().write(standIn.getBytes(UTF_8));
            exchange.close();
        })) {
            var local = text.replaceAll("(manifests?: \"?)https:/", "$1" + site.client.getBasePath());
            var cluster = Definition.read(Files.writeString(empty.resolve(name), local), Secret::of);
            try (var kha = Kha.over(SimulatedFleet.of(cluster))) {
                assertEquals(List.of(), kha.plan(cluster).errors());
            }
        }
    }
}
