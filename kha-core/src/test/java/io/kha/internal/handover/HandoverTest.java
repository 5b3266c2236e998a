package io.kha.internal.handover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.internal.util.Lists;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many hosts ask for a file at once. */
@Timeout(60)
class HandoverTest {
    private static final Content.Local FILE = new Content.Local(Path.of("kubelet"), 100_000_000, "digest");
    private static final Op OP = new Op.WriteFile("/usr/bin/kubelet", "0755", "root:root", FILE);

    private final List<Host> hosts = IntStream.range(0, 200)
            .mapToObj(i -> Host.of("h" + i, "10.0.0." + i))
            .toList();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger copies = new AtomicInteger();
    private final AtomicInteger fetches = new AtomicInteger();
    private final AtomicInteger servers = new AtomicInteger();
    private Handover handover =
            new Handover(Map.of(FILE.sha256(), hosts.stream().map(Host::name).toList()), hosts, nanos::get);

    private class Getting implements Receiver {
        private final long seconds;

        Getting(long seconds) {
            this.seconds = seconds;
        }

        @Override
        public Room room() {
            return Room.KEEP;
        }

        @Override
        public void stream(Link link) throws IOException {
            copies.incrementAndGet();
            var written = link.begin();
            nanos.addAndGet(seconds * 1_000_000_000);
            written.accept(FILE.size());
        }

        @Override
        public Answer send(Link link) throws IOException {
            stream(link);
            return serves();
        }

        @Override
        public Answer fetch(String address, Keys keys, boolean keep) {
            fetches.incrementAndGet();
            return keep ? serves() : new Answer(State.HAS, null, "");
        }

        private Answer serves() {
            servers.incrementAndGet();
            return new Answer(State.SERVES, new Keys("host", "login"), "");
        }
    }

    private void obtain(List<Host> these, int threads, Receiver receiver) throws Exception {
        var pool = Executors.newFixedThreadPool(threads);
        try {
            for (var done : pool.invokeAll(these.stream()
                    .<Callable<Host>>map(host -> () -> {
                        new Share(handover, host, _ -> {}, () -> {}).obtain(OP, receiver);
                        return host;
                    })
                    .toList())) {
                done.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 8, 1", "2, 8, 1", "64, 8, 1", "1, 1, 3", "64, 1, 3"})
    void oneCopyLeavesOverASlowLink_andThreeOverAFastOne(int threads, int seconds, int expected) throws Exception {
        obtain(hosts, threads, new Getting(seconds));
        assertEquals(expected, copies.get());
        assertEquals(hosts.size() - expected, fetches.get());
        assertTrue(servers.get() <= 16, servers::toString);
    }

    @Test
    void threeHostsThatNeedAFileTwiceCostThreeCopies() throws Exception {
        var twice = Lists.concat(hosts.subList(0, 3), hosts.subList(0, 3));
        handover = new Handover(
                Map.of(FILE.sha256(), twice.stream().map(Host::name).toList()), hosts, nanos::get);
        obtain(twice, 1, new Getting(1));
        assertEquals(3, copies.get());
    }

    @Test
    void whereNoHostReachesAnother_theyStopTrying() throws Exception {
        obtain(hosts, 1, new Getting(8) {
            @Override
            public Answer fetch(String address, Keys keys, boolean keep) {
                fetches.incrementAndGet();
                return new Answer(State.FAILED, null, "timed out");
            }
        });
        assertEquals(hosts.size(), copies.get());
        assertTrue(fetches.get() <= 12, fetches::toString);
    }

    @Test
    void nobodyWaitsForAHostWhoseConnectionBroke() throws Exception {
        assertThrows(
                IOException.class,
                () -> new Share(handover, hosts.getFirst(), _ -> {}, () -> {}).obtain(OP, new Getting(8) {
                    @Override
                    public void stream(Link link) throws IOException {
                        throw new IOException("broken");
                    }
                }));
        obtain(hosts, 4, new Getting(8));
        assertEquals(1, copies.get());
    }

    @Test
    void buffersDoNotMakeALinkFast_andAHostThatStallsDoesNotMakeItSlow() {
        var link = new Link(nanos::get);
        var written = link.begin();
        written.accept(2 << 20);
        for (long mebibytes = 3; mebibytes <= 48; mebibytes++) {
            nanos.addAndGet(84_000_000); // 100 Mbit/s
            written.accept(mebibytes << 20);
        }
        assertFalse(link.isFast());
        nanos.addAndGet(100_000_000);
        written.accept(58 << 20);
        assertTrue(link.isFast());
    }

    @Test
    void aFileThatIsNoProgramIsNotHandedOn() {
        assertTrue(handover.covers(OP));
        assertFalse(handover.covers(new Op.WriteFile("/var/lib/kha/snapshot", "0600", "root:root", FILE)));
    }
}
