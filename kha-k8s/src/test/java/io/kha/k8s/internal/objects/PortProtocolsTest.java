package io.kha.k8s.internal.objects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Version;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.json.Yamls;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An object is sent as it was written. Only where @ stands does it get a protocol. */
class PortProtocolsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            v1                      | ConfigMap   | data: {containerPort: "8080"}
            v1                      | Service     | spec: {ports: [{port: 80@}, {port: 53, protocol: UDP}]}
            v1                      | Pod         | spec: {initContainers: [{ports: [{containerPort: 1@}]}], nodeSelector: {containerPort: a}}
            v1                      | PodTemplate | template: {spec: {containers: [{ports: [{containerPort: 1@}]}]}}
            apps/v1                 | Deployment  | spec: {template: {spec: {containers: [{ports: [{containerPort: 1, name: a@}]}]}}}
            batch/v1                | CronJob     | spec: {jobTemplate: {spec: {template: {spec: {containers: [{ports: [{containerPort: 1@}]}]}}}}}
            serving.knative.dev/v1  | Service     | spec: {ports: [{port: 80}], template: {spec: {containers: [{ports: [{containerPort: 1}]}]}}}
            """)
    void onlyPortsOfKubernetesOwnKindsGetOne_andTheDigestIsTheSameForAllReleases(
            String version, String kind, String rest) {
        var text = "{apiVersion: %s, kind: %s, metadata: {name: a}, %s}".formatted(version, kind, rest);
        var named = Yamls.read(text.replace("@", ", protocol: TCP"));

        var object = ManifestText.objects(text.replace("@", "")).getFirst();
        var desired = Desired.digested(object, new Kinds(List.of()), Kinds.assumed(object));

        assertEquals(named, sent(desired, "1.20.0"));
        assertEquals(named, sent(desired, "1.19.16"));
        assertEquals(Digests.sha256(named.toString().getBytes(StandardCharsets.UTF_8)), desired.digest());
    }

    private static Doc sent(Desired desired, String release) {
        var op = desired.op(new ApiRelease(Version.parse(release)), () -> false);
        var body = Doc.parse(((Content.Text) op.content()).text());
        body.at("metadata").edit().remove("annotations");
        return body;
    }
}
