package io.kha.internal.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Etcd;
import io.kha.HttpProxy;
import io.kha.InvalidClusterException;
import io.kha.Programs;
import io.kha.Secret;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a definition downloads, and from where. The formats of the checksum files are in ChecksumFileTest. */
class ReleaseFileTest {
    private static final Cluster PLAIN =
            Cluster.of("prod", c -> c.kubernetes("1.36.2").masters("10.0.0.1").network(Cni.bridge("10.244.0.0/16")));

    private static ReleaseFile file(Cluster cluster, Artifact artifact) {
        return ReleaseFile.of(cluster, artifact, Architecture.ARM64);
    }

    private static void published(Artifact artifact, String folder, String name, String checksums, String... programs) {
        var file = file(PLAIN, artifact);
        assertEquals(URI.create(folder + name), file.address());
        assertEquals(URI.create(folder + checksums.replace("*", name)), file.checksums());
        assertEquals(Set.of(programs), Set.copyOf(file.programs().values()));
    }

    /** download.yml and component_hash_update of kubespray, which agree with all of the following too, but have no checksums of Helm. */
    @Test
    void kubernetes() {
        published(
                Artifact.KUBELET,
                "https://dl.k8s.io/release/v1.36.2/bin/linux/arm64/",
                "kubelet",
                "*.sha256",
                "kubelet");
    }

    /** scripts/build-binary.sh and scripts/release.sh of etcd. */
    @Test
    void etcd() {
        published(
                Artifact.ETCD,
                "https://github.com/etcd-io/etcd/releases/download/v3.6.18/",
                "etcd-v3.6.18-linux-arm64.tar.gz",
                "SHA256SUMS",
                "etcd-v3.6.18-linux-arm64/etcd",
                "etcd-v3.6.18-linux-arm64/etcdctl",
                "etcd-v3.6.18-linux-arm64/etcdutl");
    }

    /** .github/workflows/release.yaml of the CNI plugins. */
    @Test
    void cni() {
        published(
                Artifact.CNI,
                "https://github.com/containernetworking/plugins/releases/download/v1.9.1/",
                "cni-plugins-linux-arm64-v1.9.1.tgz",
                "*.sha256");
    }

    /** hack/release.sh of cri-tools. */
    @Test
    void crictl() {
        published(
                Artifact.CRICTL,
                "https://github.com/kubernetes-sigs/cri-tools/releases/download/v1.36.0/",
                "crictl-v1.36.0-linux-arm64.tar.gz",
                "*.sha256",
                "crictl");
    }

    /** STATICRELEASE in containerd's Makefile. */
    @Test
    void containerd() {
        published(
                Artifact.CONTAINERD,
                "https://github.com/containerd/containerd/releases/download/v2.3.9/",
                "containerd-static-2.3.9-linux-arm64.tar.gz",
                "*.sha256sum",
                "bin/containerd",
                "bin/containerd-shim-runc-v2",
                "bin/ctr");
    }

    /** script/release_build.sh of runc. */
    @Test
    void runc() {
        published(
                Artifact.RUNC,
                "https://github.com/opencontainers/runc/releases/download/v1.5.4/",
                "runc.arm64",
                "runc.sha256sum",
                "runc");
    }

    /** The targets dist and checksum in Helm's Makefile. */
    @Test
    void helm() {
        published(
                Artifact.HELM,
                "https://get.helm.sh/",
                "helm-v4.3.3-linux-arm64.tar.gz",
                "*.sha256sum",
                "linux-arm64/helm");
    }

    @Test
    void whatKhaChoosesIsPinned() {
        for (int minor = 24; minor <= Release.NEWEST; minor++) {
            var version = "1." + minor + ".1";
            for (var architecture : List.of(Architecture.AMD64, Architecture.ARM64)) {
                var versioned = PLAIN.with(c -> c.kubernetes(version));
                for (var artifact : Artifacts.of(versioned)) {
                    var file = ReleaseFile.of(versioned, artifact, architecture);
                    assertTrue(file.artifact().isKubernetes() || file.digest().isPresent(), file::id);
                }
            }
        }
        assertTrue(file(PLAIN, Artifact.KUBEADM).digest().isPresent());
        assertTrue(file(PLAIN, Artifact.HELM).digest().isPresent());
        PinnedDigests.ALL.forEach(
                (id, digest) -> assertTrue(Artifact.isAddress(id) && digest.matches("[0-9a-f]{64}"), id));
    }

    @Test
    void whatAnEarlierKhaChoseStaysPinned_andGivesWayToTheDefinition() {
        for (var artifact : List.of(Artifact.CONTAINERD, Artifact.RUNC, Artifact.HELM)) {
            var earlier = file(PLAIN, artifact).earlier();
            assertFalse(earlier.isEmpty());
            earlier.forEach(file -> assertTrue(file.digest().isPresent(), file::id));
            var set = PLAIN.with(c -> c.downloads(d -> d.version(artifact.toString(), "9.0.0")));
            assertEquals(List.of(), file(set, artifact).earlier());
        }
    }

    @Test
    void onlyWhatHasNoOtherSourceIsDownloaded() {
        assertEquals(
                "[kubeadm, kubelet, kubectl, cni, etcd, containerd, runc]",
                Artifacts.of(PLAIN).toString());
        var present = PLAIN.with(c -> c.programs(Programs.present()));
        assertEquals(List.of(), Artifacts.of(present));
        assertEquals(
                "[containerd, runc]",
                Artifacts.of(present.with(c -> c.etcd(Etcd.stacked()).downloads(d -> d)))
                        .toString());
    }

    @Test
    void mirrorsVersionsAndDigestsAreTheDefinitions() {
        var etcd = "github.com/etcd-io/etcd/releases/download/v3.5.33/etcd-v3.5.33-linux-arm64.tar.gz";
        var cluster = PLAIN.with(c -> c.downloads(d -> d.mirror("https://files.example.org/all/")
                .site("dl.k8s.io", "https://k8s.example.org")
                .version("etcd", "v3.5.33")
                .digest("https://" + etcd, "sha256:" + "A".repeat(64))));
        assertEquals(
                "https://files.example.org/all/" + etcd,
                file(cluster, Artifact.ETCD).address().toString());
        assertEquals(Optional.of("a".repeat(64)), file(cluster, Artifact.ETCD).digest());
        assertEquals(
                "https://k8s.example.org/release/v1.36.2/bin/linux/arm64/kube-proxy.sha256",
                file(cluster, Artifact.KUBE_PROXY).checksums().toString());
    }

    @Test
    void aFileHasTheSettings() {
        var all = PLAIN.with(c -> c.downloads(d -> d.mirror("https://files.example.org")
                .site("github.com", "https://github.example.org")
                .user("kha")
                .password(Secret.of("opensesame"))
                .proxy(HttpProxy.at("http://proxy.example.org:3128"))
                .version("cni", "1.8.0")
                .digest("get.helm.sh/helm-v4.2.0-linux-amd64.tar.gz", "1".repeat(64))));
        var yaml = Definition.toYaml(all, setting -> Map.of("secret", setting));
        assertFalse(yaml.contains("opensesame"));
        assertEquals(all, Definition.parse(yaml, _ -> Secret.of("opensesame")));

        assertFalse(Definition.toYaml(PLAIN).matches("(?s).*(downloads|programs).*"));
        var asked = PLAIN.with(c -> c.programs(Programs.present()).downloads(d -> d));
        assertEquals(asked, Definition.parse(Definition.toYaml(asked)));
    }

    @Test
    void badValuesAreRefusedAtOnce() {
        var e = assertThrows(
                InvalidClusterException.class,
                () -> PLAIN.with(c -> c.downloads(d -> d.mirror("https://kha:opensesame@files.example.org")
                        .site("example.org", "https://files.example.org")
                        .site("github.com", "ftp://files.example.org")
                        .user("kha")
                        .proxy(HttpProxy.at("proxy"))
                        .version("etcd", "3.6")
                        .version("kubelet", "1.36.2")
                        .digest("kubelet", "1".repeat(64))
                        .digest("get.helm.sh/helm-v4.2.0-linux-amd64.tar.gz", "abc"))));
        assertEquals(
                "[.mirror, .sites, .sites.github.com, .password, .proxy.url, .versions.etcd, .versions,"
                        + " .digests.get.helm.sh/helm-v4.2.0-linux-amd64.tar.gz, .digests]",
                e.problems().stream().map(Diagnostic::where).toList().toString().replace("downloads", ""));
        assertFalse(e.getMessage().contains("opensesame"));
    }
}
