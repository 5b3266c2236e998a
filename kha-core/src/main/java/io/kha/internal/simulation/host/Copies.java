package io.kha.internal.simulation.host;

import io.kha.internal.handover.Link;
import io.kha.internal.handover.Receiver;
import io.kha.internal.handover.Share;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The programs and images that a simulated host gets, and serves while its lease lasts. Guarded by the fleet's lock. */
public final class Copies {
    /** The bytes of this machine's files that the host has got from the controller. */
    public long fromController;

    /** Whether a firewall is between this host and the others' servers, in both directions. */
    public boolean blocked;

    private final Set<String> served = new HashSet<>();
    private List<String> peers = List.of();
    private long epoch = -1;

    /** Whether the host's server runs. */
    public static boolean listens(SimulatedHost host) {
        var parts = HostParts.of(host);
        return parts.lease.held() && parts.lease.epoch() == parts.copies.epoch;
    }

    /** Brings an operation's file to a host. It never waits: a transfer ends before the fleet's lock is free. */
    public static void bring(SimulatedHost host, Op op) throws InterruptedException {
        if (!(op.content() instanceof Content.Local file)) {
            return;
        }
        var share = Share.current().filter(its -> its.covers(op));
        if (share.isEmpty()) {
            HostParts.of(host).copies.fromController += file.size();
            return;
        }
        try {
            share.get().obtain(op, new Getting(host, file, share.get()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Getting(SimulatedHost host, Content.Local file, Share share) implements Receiver {
        @Override
        public Room room() {
            return HostParts.of(host).files.full() ? Room.NONE : Room.KEEP;
        }

        @Override
        public void stream(Link link) {
            HostParts.of(host).copies.fromController += file.size();
        }

        @Override
        public Answer send(Link link) {
            stream(link);
            return kept();
        }

        @Override
        public Answer fetch(String address, Keys keys, boolean keep) {
            var from = host.fleet().host(keys.host());
            var its = HostParts.of(from).copies;
            if (!from.reachable() || its.blocked || HostParts.of(host).copies.blocked) {
                return failed("connect to host " + address + ": Connection timed out");
            }
            if (!listens(from)) {
                return failed("connect to host " + address + ": Connection refused");
            }
            if (!keys.equals(its.keys(from)) || !its.peers.contains(host.address())) {
                return failed("Permission denied (publickey)");
            }
            if (!its.served.contains(file.sha256())) {
                return failed("File \"/" + file.sha256() + "\" not found");
            }
            return keep ? kept() : new Answer(State.HAS, null, "");
        }

        private static Answer failed(String why) {
            return new Answer(State.FAILED, null, why);
        }

        private Answer kept() {
            var own = HostParts.of(host).copies;
            var keys = own.start(host, share.peers());
            own.served.add(file.sha256());
            return new Answer(State.SERVES, keys, "");
        }
    }

    /** Returns null if the server runs already. */
    private Receiver.@Nullable Keys start(SimulatedHost host, List<String> allowed) {
        if (listens(host)) {
            return null;
        }
        epoch = HostParts.of(host).lease.epoch();
        peers = allowed;
        served.clear();
        return keys(host);
    }

    private Receiver.Keys keys(SimulatedHost host) {
        return new Receiver.Keys(host.name(), Long.toString(epoch));
    }
}
