package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.inventory.InventoryReader;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Content;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCacheTest {
    @TempDir
    Path folder;

    private Cluster packed(String comment) throws IOException {
        var next = folder.resolve("next.tar");
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(next))) {
            for (var name : List.of("kubeadm", "kubelet", "kubectl", "etcd", "etcdctl")) {
                var bytes = ("#!/bin/sh\n# " + comment).getBytes(StandardCharsets.UTF_8);
                var entry = new TarArchiveEntry("kubernetes/server/bin/" + name);
                entry.setSize(bytes.length);
                tar.putArchiveEntry(entry);
                tar.write(bytes);
                tar.closeArchiveEntry();
            }
        }
        Files.setLastModifiedTime(next, FileTime.fromMillis(0)); // as reproducible builds do
        var archive = Files.move(next, folder.resolve("server.tar"), StandardCopyOption.ATOMIC_MOVE);
        return Cluster.of(
                "one",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.archive(archive)));
    }

    private static Content.Local kubelet(FileCache cache, Cluster cluster) {
        try (var reader = cache.reader()) {
            return reader.read(cluster).programs().get("kubelet");
        }
    }

    private static Content.Local kubelet(Path cache, Cluster cluster) {
        try (var reader = new InventoryReader(cache)) {
            return reader.read(cluster).programs().get("kubelet");
        }
    }

    @Test
    void anArchiveIsUnpackedAndDigestedOnce() throws IOException {
        var cluster = packed("a");
        Content.Local first;
        try (var cache = FileCache.create()) {
            var all = IntStream.range(0, 8)
                    .parallel()
                    .mapToObj(_ -> kubelet(cache, cluster))
                    .toList();
            first = all.getFirst();
            assertEquals(Set.of(first), Set.copyOf(all));
            try (var kha = Kha.over(SimulatedFleet.of(cluster), o -> o.fileCache(cache))) {
                var _ = kha.plan(cluster);
            }
            assertSame(first.sha256(), kubelet(cache, cluster).sha256());
            assertTrue(Files.exists(first.path()));
        }
        assertFalse(Files.exists(first.path()));
    }

    @Test
    void aProgramThatWasChangedInPlaceWithItsSizeAndTimeKeptIsDigestedAgain() throws IOException {
        try (var cache = FileCache.create();
                var reader = cache.reader()) {
            var program = folder.resolve("kubelet");
            var digests = new HashSet<String>();
            for (var text : List.of("one", "two", "six")) {
                Files.setLastModifiedTime(Files.writeString(program, text), FileTime.fromMillis(0));
                assertTrue(digests.add(reader.content(program).sha256()), text);
            }
        }
    }

    @Test
    void programsOfAReplacedArchiveStayUntilTheirLastUserEnds() throws IOException {
        try (var cache = FileCache.create()) {
            Content.Local before;
            Content.Local after;
            try (var reader = cache.reader()) {
                before = reader.read(packed("a")).programs().get("kubelet");
                after = kubelet(cache, packed("b"));
                assertNotEquals(before.sha256(), after.sha256());
                assertTrue(Files.exists(before.path()));
            }
            assertFalse(Files.exists(before.path()));
            assertTrue(Files.exists(after.path()));
        }
    }

    @Test
    void theFolderOfACacheKeepsAnArchiveUnpacked_unlessItCannotBeWritten() throws IOException {
        var cache = folder.resolve("cache");
        var cluster = packed("a");
        var first = kubelet(cache, cluster);
        Files.writeString(first.path(), "damaged");
        assertEquals(first, kubelet(cache, cluster));
        assertNotEquals(first.sha256(), kubelet(cache, packed("b")).sha256());

        var temporary = kubelet(Files.createFile(folder.resolve("no-folder")), packed("a"));
        assertEquals(first.sha256(), temporary.sha256());
        assertFalse(Files.exists(temporary.path()));
    }

    @Test
    void aClosedCacheIsRefused() throws IOException {
        var cluster = packed("a");
        var cache = FileCache.create();
        try (var kha = Kha.over(SimulatedFleet.of(cluster), o -> o.fileCache(cache))) {
            cache.close();
            var thrown = assertThrows(KhaException.class, () -> kha.plan(cluster));
            assertTrue(thrown.getMessage().startsWith("the FileCache is closed"), thrown.getMessage());
        }
    }
}
