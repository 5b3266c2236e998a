package io.kha.internal.download;

import static io.kha.internal.download.Downloading.QUICK;
import static io.kha.internal.download.Downloading.bytes;
import static io.kha.internal.download.Downloading.kept;
import static io.kha.internal.download.Downloading.refused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.*;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.kha.DownloadFailedException;
import io.kha.KhaException;
import io.kha.fixtures.Needs;
import io.kha.transport.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.ArgumentCaptor;

/** The cache against servers on loopback. Ranges are those of RFC 9110, sections 14 and 13.1.5. */
@Timeout(120)
class DownloadCacheTest {
    private static final byte[] FILE = bytes(100_000, 1);
    private static final String SHA = Digests.sha256(FILE);
    private static final String TAG = "\"one\"";

    @TempDir
    Path folder;

    private DownloadCache cache() {
        return new DownloadCache(folder, QUICK, Watcher.NONE);
    }

    private static Wanted pinned(Site site) {
        return Wanted.pinned(site.at("/v1/kubelet"), SHA);
    }

    private void assertWhole(Fetched fetched) throws IOException {
        assertArrayEquals(FILE, Files.readAllBytes(fetched.file()));
        assertEquals(folder.resolve("files/" + SHA + "/kubelet"), fetched.file());
        assertEquals(List.of(), kept(folder.resolve("partial")));
    }

    @Test
    void aFileIsFetchedOnce_withProgress() throws Exception {
        var watcher = mock(Watcher.class);
        var cache = new DownloadCache(folder, QUICK, watcher);
        try (var site = Site.https(request -> request.send(200, FILE))) {
            var fetched = cache.fetch(pinned(site));
            assertWhole(fetched);
            assertEquals(new Fetched(fetched.file(), SHA, Optional.empty()), cache.fetch(pinned(site)));
            assertEquals(1, site.requests.size());
        }
        var done = ArgumentCaptor.forClass(Long.class);
        verify(watcher, atLeastOnce()).progress(any(), done.capture(), anyLong());
        verify(watcher, times(done.getAllValues().size())).progress(eq("kubelet"), anyLong(), eq(100_000L));
        assertEquals(0, done.getAllValues().getFirst());
        assertEquals(100_000, done.getValue(), "the last");
    }

    @Test
    void aDigestFromAChecksumFileIsRemembered() throws Exception {
        try (var site = Site.http(r -> r.send(200, r.path().endsWith(".sha256") ? SHA.getBytes(UTF_8) : FILE))) {
            var wanted = Wanted.listed(site.at("/kubelet"), site.at("/kubelet.sha256"));
            var fetched = cache().fetch(wanted);
            assertWhole(fetched);
            assertEquals(Optional.of(site.at("/kubelet.sha256")), fetched.checksums());
            assertEquals(fetched, cache().fetch(wanted));
            assertEquals(2, site.requests.size());
        }
    }

    @Test
    void aFileThatWasChangedInTheCacheIsComparedAgain() throws Exception {
        try (var site = Site.http(request -> request.send(200, FILE))) {
            var file = cache().fetch(pinned(site)).file();
            Disk.delete(folder.resolve("checked"));
            assertWhole(cache().fetch(pinned(site)));
            assertEquals(1, site.requests.size());
            Files.writeString(file, "damaged");
            assertWhole(cache().fetch(pinned(site)));
            assertEquals(2, site.requests.size());
        }
    }

    @Test
    void aWrongFileLeavesNothing() throws Exception {
        var other = bytes(1000, 2);
        try (var site = Site.http(request -> {
            switch (request.path()) {
                case "/sum" -> request.send(200, SHA + "  kubelet\n");
                case "/page" -> request.send(200, "<!DOCTYPE html><title>Sign in</title>");
                case "/missing" -> request.send(404, "no");
                case "/huge" -> request.write("HTTP/1.1 200 OK\r\nContent-Length: 5000000000\r\n\r\n");
                case "/long" -> request.send(200, new byte[ChecksumFile.LARGEST + 1]);
                default -> request.send(200, other);
            }
        })) {
            refused(() -> cache().fetch(pinned(site)), Digests.sha256(other), "the pinned one is " + SHA);
            var kubelet = site.at("/kubelet");
            refused(() -> cache().fetch(Wanted.listed(kubelet, site.at("/sum"))), "/sum says " + SHA);
            refused(() -> cache().fetch(Wanted.listed(kubelet, site.at("/page"))), "is not a file of SHA-256");
            refused(() -> cache().fetch(Wanted.listed(kubelet, site.at("/long"))), "the limit of 1 MiB");
            refused(() -> cache().fetch(Wanted.pinned(site.at("/page"), SHA)), "a web page instead of the file");
            refused(() -> cache().fetch(Wanted.pinned(site.at("/huge"), SHA)), "the limit of 4096 MiB");
            refused(() -> cache().fetch(Wanted.pinned(site.at("/missing"), SHA)), "/missing: ", "no such file");
            assertEquals(8, site.requests.size(), "none is repeated");
        }
        assertEquals(List.of(), kept(folder));
    }

    @Test
    void aCutDownloadIsContinued() throws Exception {
        try (var site = Site.http(request -> {
            switch (request.number()) {
                case 0 -> request.cut(200, FILE, 30_000, "ETag: " + TAG);
                case 1 -> request.send(503, "");
                default -> request.sendRange(FILE, TAG);
            }
        })) {
            assertWhole(cache().fetch(pinned(site)));
            assertEquals(List.of("", "bytes=30000-", "bytes=30000-"), site.headers("range"));
            assertEquals(List.of("", TAG, TAG), site.headers("if-range"));
        }
    }

    @Test
    void aDownloadThatIsAlwaysCutFails_andTheNextCallContinuesIt() throws Exception {
        try (var site = Site.http(request -> {
            if (request.number() < 4) {
                request.cut(200, FILE, 500, "ETag: W/\"weak\"");
            } else {
                request.sendRange(FILE, TAG);
            }
        })) {
            refused(() -> cache().fetch(pinned(site)), "broke off (the answer was cut off)", "try again");
            assertFalse(Files.exists(folder.resolve("files")));
            assertWhole(cache().fetch(pinned(site)));
            assertEquals("bytes=500-", site.requests.get(4).header("range"));
            assertEquals(Collections.nCopies(5, ""), site.headers("if-range"));
        }
    }

    @Test
    void whateverPartIsThere_theFileBecomesWhole() throws Exception {
        try (var site = Site.http(request -> request.sendRange(FILE, TAG))) {
            for (var part : List.of(FILE, bytes(500, 3), bytes(200_000, 3))) {
                for (var version : List.of(TAG, "\"older\"", "a\r\nb")) {
                    Disk.delete(folder.resolve("files"));
                    Files.write(
                            Files.createDirectories(folder.resolve("partial")).resolve(SHA), part);
                    Files.writeString(folder.resolve("partial/" + SHA + ".version"), version);
                    assertWhole(cache().fetch(pinned(site)));
                }
            }
        }
    }

    @Test
    void onlyAFailureThatMayPassIsOneToTryAgain() throws Exception {
        for (var status : List.of(503, 404)) {
            try (var site = Site.http(request -> request.send(status, new byte[0]))) {
                var thrown = assertThrows(KhaException.class, () -> cache().fetch(pinned(site)));
                assertEquals(status == 503, thrown instanceof DownloadFailedException, thrown::toString);
            }
        }
    }

    @Test
    void aSilentServerIsGivenUp() throws Exception {
        try (var site = Site.http(Site.Request::stall)) {
            var cache = new DownloadCache(folder, QUICK.waiting(Duration.ofMillis(90), Duration.ZERO), Watcher.NONE);
            refused(() -> cache.fetch(pinned(site)), "no answer for");
        }
        assertEquals(List.of(), kept(folder));
    }

    @Test
    void cancellingAndInterruptingEndAWait_andCloseTheConnection() throws Exception {
        var cancelled = new AtomicBoolean();
        var closed = new CountDownLatch(2);
        var caller = Thread.currentThread();
        var cache = new DownloadCache(folder, QUICK, new Watcher() {
            @Override
            public boolean isCancelled() {
                return cancelled.get();
            }
        });
        try (var site = Site.https(request -> {
            request.cut(200, FILE, 500);
            if (request.number() == 0) {
                cancelled.set(true);
            } else {
                caller.interrupt();
            }
            try {
                request.stall();
            } finally {
                closed.countDown();
            }
        })) {
            refused(() -> cache.fetch(pinned(site)), "was cancelled");
            cancelled.set(false);
            assertThrows(InterruptedException.class, () -> cache.fetch(pinned(site)));
            closed.await();
            assertEquals(2, site.requests.size());
        }
        assertFalse(Files.exists(folder.resolve("files")));
    }

    @Test
    void threadsWaitForAnotherProcess_andOneGoesOnWhereThatWasKilled() throws Exception {
        var waiting = new CountDownLatch(12);
        var watcher = mock(Watcher.class);
        when(watcher.isCancelled()).then(_ -> {
            waiting.countDown();
            return false;
        });
        var cache = new DownloadCache(folder, QUICK, watcher);
        var pool = Executors.newFixedThreadPool(3);
        try (var site = Site.http(request -> {
            if (request.number() == 0) {
                request.cut(200, FILE, 30_000, "ETag: " + TAG);
                request.stall();
            } else {
                request.sendRange(FILE, TAG);
            }
        })) {
            var other = new ProcessBuilder(
                            Downloading.command(folder, pinned(site).address(), SHA))
                    .redirectErrorStream(true)
                    .start();
            try {
                while (folder.resolve("partial/" + SHA).toFile().length() < 30_000) {
                    if (other.waitFor(20, TimeUnit.MILLISECONDS)) {
                        fail(new String(other.getInputStream().readAllBytes(), UTF_8));
                    }
                }
                Callable<Fetched> fetch = () -> cache.fetch(pinned(site));
                var all = List.of(pool.submit(fetch), pool.submit(fetch), pool.submit(fetch));
                waiting.await();
                assertEquals(1, site.requests.size());
                other.destroyForcibly();
                for (var each : all) {
                    assertWhole(each.get());
                }
            } finally {
                other.destroyForcibly();
            }
            assertEquals(List.of("", "bytes=30000-"), site.headers("range"));
            var told = ArgumentCaptor.forClass(String.class);
            verify(watcher, atMost(3).description("once for each thread")).waiting(told.capture());
            assertEquals(Set.of(pinned(site).name()), Set.copyOf(told.getAllValues()));
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void aFullDiskGetsItsRoomBack() throws Exception {
        Needs.root();
        try (var site = Site.http(request -> {
            request.write("HTTP/1.1 200 OK\r\n\r\n"); // without a length, so that only writing finds it out
            request.socket().getOutputStream().write(FILE);
        })) {
            var words = new ArrayList<>(List.of("unshare", "--mount", "/bin/sh", "-c"));
            words.addAll(List.of("mount -t tmpfs -o size=64k none \"$0\" && exec \"$@\"", folder.toString()));
            words.addAll(Downloading.command(folder, site.at("/kubelet"), SHA));
            var process = new ProcessBuilder(words).redirectErrorStream(true).start();
            var said = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertTrue(said.contains("in the cache " + folder + " (No space left on device): make sure"), said);
            assertEquals(
                    List.of("left partial"),
                    said.lines().filter(line -> line.startsWith("left")).toList());
        }
    }

    @Test
    void aCacheThatIsNoFolderIsNamed() throws Exception {
        var file = Files.writeString(folder.resolve("file"), "");
        var wanted = Wanted.pinned(URI.create("http://127.0.0.1:1/kubelet"), SHA);
        refused(() -> new DownloadCache(file, QUICK, Watcher.NONE).fetch(wanted), "in the cache " + file);
    }

    @Test
    void anArchiveIsUnpackedOnce_andAgainIfItsContentWasChanged() throws Exception {
        var archive = fetched("bin/etcd");
        var etcd = cache().unpacked(archive).resolve("bin/etcd");
        assertTrue(Files.isExecutable(etcd));
        var time = Files.getLastModifiedTime(etcd);
        assertEquals(time, Files.getLastModifiedTime(cache().unpacked(archive).resolve("bin/etcd")));
        Files.writeString(etcd, "changed");
        assertArrayEquals(FILE, Files.readAllBytes(cache().unpacked(archive).resolve("bin/etcd")));
    }

    @Test
    void anArchiveThatIsRefusedLeavesNothingUnpacked() throws Exception {
        var archive = fetched("etcd", "../etcdctl");
        var before = kept(folder);
        refused(() -> cache().unpacked(archive), "outside of the archive: ../etcdctl");
        assertEquals(before, kept(folder));
    }

    private Fetched fetched(String... names) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            for (var name : names) {
                var entry = new TarArchiveEntry(name);
                entry.setSize(FILE.length);
                entry.setMode(0100755);
                tar.putArchiveEntry(entry);
                tar.write(FILE);
                tar.closeArchiveEntry();
            }
        }
        try (var site = Site.http(request -> request.send(200, bytes.toByteArray()))) {
            return cache().fetch(Wanted.pinned(site.at("/etcd.tar.gz"), Digests.sha256(bytes.toByteArray())));
        }
    }
}
