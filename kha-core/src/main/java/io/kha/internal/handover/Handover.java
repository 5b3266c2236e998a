package io.kha.internal.handover;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import io.kha.internal.handover.Receiver.Answer;
import io.kha.internal.handover.Receiver.Keys;
import io.kha.internal.handover.Receiver.Room;
import io.kha.internal.handover.Receiver.State;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides during one run where each host gets a file from, at the moment when it needs the file. A host waits only for a transfer that is
 * under way, which has a thread of its own: so no parallelism is too small. Thread-safe.
 */
public final class Handover {
    /** The port of a host's server. */
    public static final int PORT = 10222;

    /** Below this size a login at another host costs more than the file. */
    private static final long SMALLEST = 256 << 10;

    /** How many copies of a file leave the controller over a fast link, where that is quicker than waiting for the first. */
    private static final int COPIES = 3;

    /** How many hosts keep one file, and how many fetch from one host at a time. */
    private static final int KEEPERS = 16;

    private static final int AT_A_TIME = 4;

    /** After so many failures in a row a host is taken for the cause. */
    private static final int STRIKES = 2;

    /** After so many failures in a row on all hosts together, nobody tries any more. */
    private static final int HOPELESS = 12;

    /** The speed of the link is looked at again so often. */
    private static final int LOOK_MILLIS = 50;

    private static final String PROGRAM = "0755";

    /** A file that several hosts need. */
    private static final class File {
        /** A host's name for each time that it has yet to get the file. An upgrade may need a kubelet twice. */
        final List<String> open = new ArrayList<>();

        final List<Server> servers = new ArrayList<>();

        /** How many hosts are getting it in order to serve it. */
        int coming;

        int fetching;
        int copies;
    }

    private static final class Server {
        final Host host;
        final Keys keys;
        int busy;
        int strikes;

        Server(Host host, Keys keys) {
            this.host = host;
            this.keys = keys;
        }
    }

    /** What is known of a host. */
    private static final class Peer {
        final Set<Server> tried = new HashSet<>();

        @Nullable
        Server server;

        int strikes;
        boolean unfit;
        boolean warned;

        boolean mayServe() {
            return !unfit && strikes < STRIKES && (server == null || server.strikes < STRIKES);
        }
    }

    /** @param from null for the controller */
    private record Way(@Nullable Server from, boolean keep) {}

    private final Map<String, File> files = new HashMap<>();
    private final Map<Host, Peer> peers = new HashMap<>();
    private final List<Host> hosts;
    private final LongSupplier nanos;
    private final Link link;
    private int failures;
    private boolean announced;

    public Handover(Cluster cluster, List<PlannedStep> steps) {
        this(UsedPorts.include(cluster, PORT) ? Map.of() : needs(steps), cluster.hosts(), System::nanoTime);
    }

    /** @param needs the names of the hosts that need a file, once for each operation, by its digest */
    public Handover(Map<String, List<String>> needs, List<Host> hosts, LongSupplier nanos) {
        var names = new HashSet<String>();
        needs.forEach((digest, needing) -> {
            if (Set.copyOf(needing).size() > 1) {
                files.computeIfAbsent(digest, _ -> new File()).open.addAll(needing);
                names.addAll(needing);
            }
        });
        this.hosts = hosts.stream().filter(host -> names.contains(host.name())).toList();
        this.nanos = nanos;
        this.link = new Link(nanos);
    }

    private static Map<String, List<String>> needs(List<PlannedStep> steps) {
        var needs = new HashMap<String, List<String>>();
        for (var step : steps) {
            for (var op : step.ops()) {
                if (isHandedOn(op)) {
                    needs.computeIfAbsent(op.sha256(), _ -> new ArrayList<>()).add(step.host());
                }
            }
        }
        return needs;
    }

    /** Only programs and images: other files, such as a snapshot or a chart, may have secrets. */
    private static boolean isHandedOn(PlannedOp op) {
        return op.size() >= SMALLEST
                && (op.kind().equals("images") || PROGRAM.equals(op.with().get("mode")));
    }

    boolean covers(Op op) {
        return (op instanceof Op.LoadImages
                        || (op instanceof Op.WriteFile write && write.mode().equals(PROGRAM)))
                && op.content() instanceof Content.Local local
                && files.containsKey(local.sha256());
    }

    /** The hosts that may serve and fetch. */
    public List<Host> hosts() {
        return hosts;
    }

    void obtain(Share share, Op op, Receiver receiver) throws IOException, InterruptedException {
        var host = share.host();
        var file = Objects.requireNonNull(
                files.get(Objects.requireNonNull(op.content()).sha256()));
        var deadline = nanos.getAsLong() + op.timeout().toNanos();
        var trouble = receiver.room() == Room.NONE ? "its disk has too little room for a copy" : "";
        while (true) {
            var way = choose(host, file, receiver.room(), deadline);
            var from = way.from();
            if (from == null && !trouble.isEmpty()) {
                warn(share, "the machine that runs kha sends files to this host directly, because " + trouble);
            }
            if (from == null && !way.keep()) {
                receiver.stream(link);
                return;
            }
            Answer answer = null;
            try {
                answer =
                        from == null ? receiver.send(link) : receiver.fetch(from.host.address(), from.keys, way.keep());
            } finally {
                ended(host, file, way, answer);
            }
            if (answer.state() == State.SERVES) {
                announce(share);
            }
            if (answer.state() != State.FAILED) {
                if (way.keep() && answer.state() == State.HAS) {
                    warn(share, "this host cannot forward files to other hosts: " + answer.why());
                }
                return;
            }
            trouble = from == null
                    ? "it cannot keep a copy: " + answer.why()
                    : "it cannot fetch them from " + from.host.name() + " at port " + PORT + ": " + answer.why();
        }
    }

    private synchronized void announce(Share share) {
        if (!announced) {
            announced = true;
            share.serving().run();
        }
    }

    private synchronized void warn(Share share, String what) {
        var peer = peer(share.host());
        if (!peer.warned) {
            peer.warned = true;
            share.warn().accept(what);
        }
    }

    private Peer peer(Host host) {
        return peers.computeIfAbsent(host, _ -> new Peer());
    }

    private synchronized Way choose(Host host, File file, Room room, long deadline) throws InterruptedException {
        var peer = peer(host);
        while (true) {
            var alone = failures >= HOPELESS || peer.strikes >= STRIKES || room == Room.NONE;
            var spare = link.isFast() ? Math.max(0, COPIES - file.copies) : 0;
            file.servers.removeIf(server -> server.strikes >= STRIKES);
            var usable = file.servers.stream()
                    .filter(server -> !peer.tried.contains(server))
                    .toList();
            var best = usable.stream()
                    .min(Comparator.comparingInt(server -> server.busy))
                    .orElse(null);
            var direct = alone || spare > 0 || (best == null && file.coming == 0) || nanos.getAsLong() - deadline > 0;
            if (direct || (best != null && best.busy < AT_A_TIME)) {
                file.open.remove(host.name());
                // Those that are fetching may be about to fail as this host has.
                var others = file.open.size() - Math.max(0, spare - 1) + (usable.isEmpty() ? file.fetching : 0);
                var keepers = usable.size() + file.coming;
                var keep = !alone && room == Room.KEEP && peer.mayServe() && 2 * keepers < others && keepers < KEEPERS;
                return begun(file, new Way(direct ? null : best, keep));
            }
            wait(LOOK_MILLIS);
        }
    }

    private static Way begun(File file, Way way) {
        var from = way.from();
        if (from == null) {
            file.copies++;
        } else {
            from.busy++;
            file.fetching++;
        }
        file.coming += way.keep() ? 1 : 0;
        return way;
    }

    /** @param answer null if the connection broke */
    private synchronized void ended(Host host, File file, Way way, @Nullable Answer answer) {
        notifyAll();
        var peer = peer(host);
        var from = way.from();
        file.coming -= way.keep() ? 1 : 0;
        if (from != null) {
            from.busy--;
            file.fetching--;
        }
        if (answer == null) {
            return;
        }
        if (from != null && answer.state() == State.FAILED) {
            file.open.add(host.name());
            peer.tried.add(from);
            peer.strikes++;
            from.strikes++;
            failures++;
            return;
        }
        if (from != null) {
            peer.strikes = 0;
            from.strikes = 0;
            failures = 0;
        }
        var keys = answer.keys();
        if (keys != null) {
            if (peer.server != null) {
                peer.server.strikes = STRIKES; // it has ended with the host's former lease
            }
            peer.server = new Server(host, keys);
        }
        if (answer.state() == State.SERVES && peer.server != null) {
            file.servers.add(peer.server);
        } else if (way.keep()) {
            peer.unfit = true;
            failures++;
        }
    }
}
