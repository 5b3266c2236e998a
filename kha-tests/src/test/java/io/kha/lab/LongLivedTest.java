package io.kha.lab;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The {@link LongLivedStages} on one master, with a real flannel and a real cert-manager. */
@Tag("proof")
@Tag("kept")
class LongLivedTest extends LongLivedStages {
    /** Without namespaces, so the first plan cannot know the scope of these kinds. */
    private static final String CERTIFICATE = """
            {apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: own}, spec: {selfSigned: {}}}
            ---
            apiVersion: cert-manager.io/v1
            kind: Certificate
            metadata: {name: web}
            spec: {secretName: web-tls, commonName: web.example.org, duration: 2160h, isCA: false, issuerRef: {name: own}}
            """;

    @Override
    Workload workload() {
        return new Workload("cert-manager/cert-manager-webhook", "cert-manager/cert-manager-webhook-ca");
    }

    @Override
    List<String> containerds() {
        return List.of("2.1.", "2.3.4");
    }

    @Override
    Cluster completed(Cluster defined, LabSite site) throws IOException {
        var registry = site.get("LAB_REGISTRY");
        var files = Path.of(lab.get("KHA_LAB_CERT_MANAGER"));
        for (var image : List.of("controller", "webhook", "cainjector", "startupapicheck")) {
            Command.run(List.of(
                            "skopeo",
                            "--insecure-policy",
                            "copy",
                            "--dest-tls-verify=false",
                            "docker-archive:" + files.resolve(image + ".tar"),
                            registry.replace("http:", "docker:") + "/jetstack/cert-manager-" + image + ":v1.21.1"))
                    .orFail("skopeo");
        }
        var addons = Addons.of(
                Chart.of("cert-manager", files.resolve("cert-manager-v1.21.1.tgz"))
                        .namespace("cert-manager")
                        .values(Map.of("crds", Map.of("enabled", true))),
                Manifests.of("certificate", Files.writeString(home.resolve("certificate.yaml"), CERTIFICATE)));
        return defined.with(c -> c.images(i -> i.mirror("quay.io", registry)).addons(addons));
    }

    /** cert-manager issues the certificate anew. */
    @Override
    void workloadWorks() {
        admin("delete secret web-tls --ignore-not-found");
        admin("wait secret web-tls --for=create --timeout=3m");
        admin("wait certificate web --for=condition=Ready --timeout=1m");
    }
}
