package io.kha.internal.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Programs;
import io.kha.internal.download.TemporaryFolder;
import io.kha.internal.step.Inventory;
import io.kha.step.Recipe;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Archives of programs and images as people pack them. */
class GivenArchivesTest {
    private static final String PROGRAM = "#!/bin/sh\n";

    @TempDir
    Path folder;

    private Path tar(String name, Map<String, String> files, String... links) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        OutputStream out = Files.newOutputStream(file);
        try (var tar = new TarArchiveOutputStream(name.endsWith("gz") ? new GZIPOutputStream(out) : out)) {
            for (var f : files.entrySet()) {
                var bytes = f.getValue().getBytes(StandardCharsets.UTF_8);
                var entry = new TarArchiveEntry(f.getKey());
                entry.setSize(bytes.length);
                entry.setMode(0100644);
                tar.putArchiveEntry(entry);
                tar.write(bytes);
                tar.closeArchiveEntry();
            }
            for (int i = 0; i < links.length; i += 2) {
                var entry = new TarArchiveEntry(links[i], i == 0 ? TarConstants.LF_LINK : TarConstants.LF_SYMLINK);
                entry.setLinkName(links[i + 1]);
                tar.putArchiveEntry(entry);
                tar.closeArchiveEntry();
            }
        }
        return file;
    }

    private Path image(String name, String tags, String architecture) throws IOException {
        var manifest = "[{\"Config\":\"c.json\",\"RepoTags\":" + tags + "}]";
        return tar(name, Map.of("manifest.json", manifest, "c.json", "{\"architecture\":\"" + architecture + "\"}"));
    }

    private static Cluster cluster(Programs programs, Path... archives) {
        return Cluster.of(
                "one",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(programs)
                        .images(i -> i.archives(archives)));
    }

    private static Inventory read(Programs programs, Path... archives) {
        try (var reader = new InventoryReader()) {
            return reader.read(cluster(programs, archives));
        }
    }

    @Test
    void aPluginIsAProgramWhateverItsModeAndALinkToOneIsIt() throws Exception {
        var node = tar("node.tgz", Map.of("kubernetes/node/bin/kubelet", PROGRAM));
        assertEquals(
                "[kubelet]", read(Programs.archive(node)).programs().keySet().toString());
        var server = tar("server.tar", Map.of("kubernetes/server/bin/kubeadm", PROGRAM));
        var cni = tar(
                "cni.tgz",
                Map.of("./bridge", PROGRAM, "./LICENSE", "text"),
                "./loopback",
                "./bridge",
                "./portmap",
                "loopback",
                "./nowhere",
                "missing");
        var programs = read(Programs.archive(server)).programs();
        assertEquals(List.of("kubeadm"), List.copyOf(programs.keySet()), "an archive that a browser has unpacked");
        var all = read(new Programs.Archive(server, java.util.Optional.of(cni))).programs();
        for (var plugin : List.of("cni/bridge", "cni/loopback", "cni/portmap")) {
            assertEquals(PROGRAM.length(), all.get(plugin).size(), plugin);
        }
        assertEquals(4, all.size(), all.toString());
    }

    @Test
    void archivesOfImagesAreFoundByWhatTheyAre() throws Exception {
        image("all/a.tar.gz", "[\"r.example.org/a:1\"]", "amd64");
        image("all/b.tar", "[\"r.example.org/b:1\"]", "arm64");
        image("all/c", "[\"r.example.org/c:1\"]", "amd64");
        Files.writeString(folder.resolve("all/README"), "no archive");
        tar("all/cni-plugins.tgz", Map.of("bridge", PROGRAM));
        var inventory = read(Programs.present(), folder.resolve("all"));
        assertEquals(
                List.of(List.of("r.example.org/a:1"), List.of("r.example.org/b:1"), List.of("r.example.org/c:1")),
                inventory.archives().stream().map(Inventory.Archive::images).toList());
        assertEquals("aarch64", inventory.foreignImages("x86_64").get("r.example.org/b:1"));
        assertEquals("x86_64", inventory.foreignImages("aarch64").get("r.example.org/a:1"));
    }

    @Test
    void eachMachineGetsTheArchivesOfItsArchitecture() throws Exception {
        var proxy = "[\"registry.k8s.io/kube-proxy:v1.36.2\"]";
        image("amd64/proxy.tar", proxy, "amd64");
        image("amd64/apiserver.tar", "[\"registry.k8s.io/kube-apiserver:v1.36.2\"]", "amd64");
        image("arm64/proxy.tar", proxy, "arm64");
        var all = read(Programs.present(), folder.resolve("{arch}"));
        assertEquals(2, all.on("x86_64").archives().size());
        assertEquals(
                List.of(folder.resolve("arm64/proxy.tar").toRealPath()),
                all.on("aarch64").archives().stream()
                        .map(archive -> archive.file().path())
                        .toList());
        assertEquals(Map.of("registry.k8s.io/kube-apiserver:v1.36.2", "x86_64"), all.foreignImages("aarch64"));
        assertEquals(List.of(), all.on("s390x").archives());
        assertEquals(2, all.foreignImages("s390x").size());
    }

    @Test
    void anArchiveThatWasPackedAgainIsTheSame_andOneWithoutALayerIsRefused() throws Exception {
        var manifest = "[{\"Config\":\"c.json\",\"RepoTags\":[\"r.example.org/a:1\"],\"Layers\":[\"l.tar\"]}]";
        var again = tar(
                "again.tar",
                Map.of("./manifest.json", manifest, "./c.json", "{\"architecture\":\"arm64\"}", "./l.tar", "x"));
        var cut = tar("cut.tar", Map.of("manifest.json", manifest));

        assertEquals(
                Map.of("r.example.org/a:1", "aarch64"),
                read(Programs.present(), again).foreignImages("x86_64"));
        var thrown = assertThrows(KhaException.class, () -> read(Programs.present(), cut));
        assertTrue(thrown.getMessage().contains("lacks the layer l.tar"), thrown.getMessage());
    }

    @Test
    void aFailedDownloadAmongArchivesIsNamed() throws Exception {
        image("all/a.tar.gz", "[\"r.example.org/a:1\"]", "amd64");
        var page = Files.writeString(folder.resolve("all/b.tar"), "<html>404</html>");

        assertEquals(
                List.of(page + " is left out: it is not a tar archive"),
                cluster(Programs.present(), folder.resolve("all")).warnings().stream()
                        .map(it -> it.what())
                        .toList());
    }

    /** As images of k3s and RKE2 are. */
    @Test
    void anArchiveInAnotherCompressionIsNamedWithWhatUnpacksIt() throws Exception {
        var packed = Files.write(folder.resolve("a.tar.zst"), HexFormat.of().parseHex("28b52ffd0458"));
        for (var given :
                List.<Executable>of(() -> read(Programs.present(), packed), () -> read(Programs.archive(packed)))) {
            var thrown = assertThrows(KhaException.class, given);
            assertTrue(thrown.getMessage().contains("`unzstd " + packed + "`"), thrown.getMessage());
        }
        image("b.tar", "[\"b:1\"]", "amd64");
        Files.copy(packed, folder.resolve("b.tar.zst")); // unzstd leaves it
        var warnings = cluster(Programs.present(), folder).warnings().toString();
        assertTrue(warnings.contains("`unzstd " + packed + "`"), warnings);
        assertFalse(warnings.contains("b.tar"), warnings);
    }

    @Test
    void oneNameForTwoMachinesIsForBoth() throws Exception {
        var one = image("one.tar", "[\"a:1\"]", "amd64");
        var other = image("other.tar", "[\"a:1\"]", "arm64");
        var all = read(Programs.present(), one, other);
        for (var machine : List.of("x86_64", "aarch64")) {
            assertEquals(Map.of(), all.foreignImages(machine));
            assertEquals(1, all.on(machine).archives().size());
        }
    }

    @Test
    void imagesThatNoHostWouldFindAreRefused() throws Exception {
        for (var tags : List.of("[]", "null")) {
            var nameless = image("nameless.tar", tags, "amd64");
            var thrown = assertThrows(KhaException.class, () -> read(Programs.present(), nameless));
            assertTrue(thrown.getMessage().contains("no image with a name"), thrown.getMessage());
        }
        var empty = Files.createDirectory(folder.resolve("empty"));
        var thrown = assertThrows(KhaException.class, () -> read(Programs.present(), empty));
        assertTrue(thrown.getMessage().contains("contains no image archive"), thrown.getMessage());
    }

    @Test
    void imagesThatNothingProvidesAreNamedUntilTheClusterExists() throws Exception {
        var pause = image("pause.tar", "[\"registry.k8s.io/pause:3.10.2\"]", "amd64");
        var cluster = cluster(Programs.apt(a -> a.uri("https://packages.example.org/k8s")), pause)
                .with(c -> c.workers("10.0.0.11").network(Cni.flannel("10.244.0.0/16")));
        var pulled = "the hosts will pull these images from the Internet: ";
        var flannel = "ghcr.io/flannel-io/flannel:v0.28.11, ghcr.io/flannel-io/flannel-cni-plugin:v1.10.0-flannel1,"
                + " cloudnativelabs/kube-router:v2.12.1";
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet, o -> o.recipe(Recipe.standard(null)))) {
            var kubernetes = "kube-apiserver:v1.36.2, kube-controller-manager:v1.36.2, kube-scheduler:v1.36.2,"
                    + " kube-proxy:v1.36.2, coredns, ";
            assertEquals(
                    pulled + kubernetes + flannel,
                    kha.plan(cluster).problems().getFirst().what());
            var mirrored = cluster.with(c -> c.images(i -> i.repository("registry.example.org/k8s")));
            assertEquals(
                    pulled + flannel, kha.plan(mirrored).problems().getFirst().what());
            var all = mirrored.with(c -> c.network(Cni.flannel("10.244.0.0/16")
                    .image("registry.example.org/flannel:1")
                    .pluginImage("registry.example.org/plugin:1")
                    .policyImage("registry.example.org/kube-router:1")));
            assertEquals(List.of(), kha.plan(all).problems());

            kha.apply(kha.plan(cluster)).orThrow();
            assertEquals(List.of(), kha.plan(cluster).problems());
            var containerd = fleet.hosts().getFirst().text("/etc/containerd/config.toml");
            assertTrue(containerd.contains("sandbox_image = \"registry.k8s.io/pause:3.10.2\"\n"), containerd);
        }
    }

    @Test
    void aFolderThatAnotherThreadIsRemovingIsLeftToIt() throws Exception {
        var left = Files.createTempDirectory("kha-unpacked-1-2-");
        try (var lock = FileChannel.open(left.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            Files.setLastModifiedTime(left, FileTime.from(Instant.now().minusSeconds(300)));
            try (var own = TemporaryFolder.make()) {
                assertTrue(Files.exists(own.folder()));
            }
        }
    }

    /** A process that was killed leaves its folder, and nobody holds the lock in it. */
    @Test
    void whatAKilledProcessLeftIsRemovedByTheNext() throws Exception {
        var before = Instant.now().minusSeconds(300);
        var left = Files.createTempDirectory("kha-unpacked-1-1-");
        Files.createFile(left.resolve(".lock"));
        Files.writeString(left.resolve("kubelet"), PROGRAM);
        Files.setLastModifiedTime(left, FileTime.from(before));
        try (var one = TemporaryFolder.make();
                var two = TemporaryFolder.make()) {
            assertFalse(Files.exists(left));
            assertTrue(Files.exists(one.folder()) && Files.exists(two.folder()));
        }
    }
}
