package io.kha.internal.shell;

import io.kha.internal.handover.Share;
import io.kha.internal.shell.Exchange.EndedException;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Lease;
import io.kha.transport.OpResult;
import io.kha.transport.Reply;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * A connection to a host through its shell. Each batch is one script.
 *
 * @hidden
 */
public final class ShellConnection implements Connection {
    /** The folder of kha's state on a host. */
    public static final String STATE = "/var/lib/kha";

    private static final int PULSE_MILLIS = 200;

    private final ShellHost host;
    private final Elevation elevation;
    private final String state;
    private final TimeLimits limits;
    private final SecureRandom random = new SecureRandom();
    private volatile boolean handsOn;
    private volatile boolean overSshd;
    private volatile boolean closed;

    /**
     * Creates a connection through a host's shell.
     *
     * @param elevation how scripts become root
     */
    public ShellConnection(ShellHost host, Elevation elevation) {
        this(host, elevation, STATE);
    }

    ShellConnection(ShellHost host, Elevation elevation, String state) {
        this(host, elevation, state, TimeLimits.USUAL);
    }

    ShellConnection(ShellHost host, Elevation elevation, String state, TimeLimits limits) {
        this.host = host;
        this.elevation = elevation;
        this.state = state;
        this.limits = limits;
    }

    /** Sets whether the host may get programs and images from other hosts, and serve them. By default it may not. */
    public ShellConnection handingOn(boolean allowed) {
        handsOn = allowed;
        return this;
    }

    /** Returns a replacement for a client whose SSH connection is kha's alone, so that a takeover or missing heartbeats may end it. */
    public ShellConnection overSshd(Elevation other) {
        var connection = new ShellConnection(host, other, state, limits);
        connection.overSshd = true;
        return connection;
    }

    @Override
    public Reply execute(Batch batch, Watch watch) throws TransportException, InterruptedException {
        String mark = mark();
        var script = new Script(mark, state);
        var share = Share.current().filter(_ -> handsOn).orElse(null);
        var questions = new Questions(batch.reads(), state);
        if (!batch.ops().isEmpty() || questions.needFolder()) {
            script.line("work");
        }
        script.line("sec begin");
        if (!batch.ops().isEmpty()) {
            new OpScript(script, batch.epoch(), share).add(batch.ops());
            questions.remember(script);
        }
        questions.ask(script);
        script.line("sec end");

        var limit = limits.of(batch).plus(share == null ? Duration.ZERO : TimeLimits.handover(batch, share));
        try (Exchange exchange = batch.ops().isEmpty() ? ask(script, mark) : start(script, mark, true)) {
            return new Conversation(batch, questions, watch).follow(exchange, limit);
        }
    }

    /** Follows the output of a running batch. */
    private final class Conversation {
        private final Batch batch;
        private final Questions questions;
        private final Watch watch;
        private final Transcript transcript = new Transcript();
        private final List<OpResult> results = new ArrayList<>();
        private boolean begun;
        private int exit;
        private String out = "";
        private String err = "";

        Conversation(Batch batch, Questions questions, Watch watch) {
            this.batch = batch;
            this.questions = questions;
            this.watch = watch;
        }

        Reply follow(Exchange exchange, Duration limit) throws InterruptedException {
            long deadline = System.nanoTime() + limit.toNanos();
            long told = 0;
            while (true) {
                Section section;
                try {
                    section = exchange.next(PULSE_MILLIS);
                } catch (EndedException e) {
                    throw withEffect(begun ? e : notBegun(exchange, e));
                }
                if (exchange.sent() > told) {
                    told = exchange.sent();
                    watch.sent(told, exchange.total());
                }
                if (section != null && section.tag().equals("end")) {
                    return reply();
                }
                if (section != null) {
                    take(section);
                    var hopeless = section.tag().equals("t") ? watch.hopeless(Map.of()) : "";
                    if (!hopeless.isEmpty()) {
                        return givenUp(hopeless);
                    }
                }
                if (closed) { // the output of a local script stays open until its running program ends
                    throw withEffect(new EndedException(host.name(), null));
                }
                if (System.nanoTime() - deadline > 0) { // a host that says something now and then ends all the same
                    throw withEffect(new TransportException(
                            Kind.TIMEOUT, host.name(), "no answer within " + limit.toSeconds() + " s"));
                }
            }
        }

        /** Reads change nothing, so only a batch with operations leaves a doubt. */
        private TransportException withEffect(TransportException e) {
            return batch.ops().isEmpty() || e.kind() == Kind.REFUSED
                    ? e
                    : new TransportException(
                            e.kind(), host.name(), e.reason() + "; the running operation may have taken effect", e);
        }

        /** The script ends with its next sign of life, which nobody reads any more. */
        private Reply givenUp(String why) {
            var result = new OpResult(1, "", "kha stopped waiting: " + why);
            watch.end(results.size(), result);
            results.add(result);
            return new Reply(results, Map.of());
        }

        private Reply reply() {
            var reply = new Reply(results, Answers.of(questions, transcript));
            var unanswered = new ReadFailures(transcript);
            for (var read : batch.reads()) {
                String why = reply.answers().containsKey(read) ? "" : unanswered.why(read);
                if (!why.isEmpty()) {
                    watch.unanswered(read, why);
                }
            }
            return reply;
        }

        private void take(Section section) {
            switch (section.tag()) {
                case "begin" -> begun = true;
                case "fail" -> throw new TransportException(Kind.REFUSED, host.name(), section.rest());
                case "t" -> {} // a sign of life
                case "h" -> {} // for the thread that writes the input
                case "b" -> {
                    out = err = "";
                    watch.begin(index(section));
                }
                case "o" -> {
                    exit = section.number();
                    out = section.text();
                }
                case "e" -> err = section.text();
                case "d" -> {
                    var result = new OpResult(exit, out, err);
                    results.add(result);
                    watch.end(index(section), result);
                }
                default -> transcript.add(section);
            }
        }

        private int index(Section section) {
            if (section.number() != results.size() - (section.tag().equals("d") ? 1 : 0)
                    || section.number() >= batch.ops().size()) {
                throw new TransportException(
                        Kind.PROTOCOL, host.name(), "the host reported operation " + section.rest() + " out of order");
            }
            return section.number();
        }
    }

    @Override
    public Lease lease(String holder, boolean breaking) throws TransportException, InterruptedException {
        return lease(holder, breaking ? "breaking" : "free");
    }

    @Override
    public Lease leaseAgain(String holder) throws TransportException, InterruptedException {
        return lease(holder, "again");
    }

    private Lease lease(String holder, String how) throws TransportException, InterruptedException {
        String mark = mark();
        var script = new Script(mark, state).include("lease");
        script.line("sec begin")
                .call("lease", holder.replaceAll("\\p{Cntrl}", " "), how, overSshd || host.served() ? "yes" : "no");
        Exchange exchange = start(script, mark, false);
        try {
            return ShellLease.take(host.name(), exchange, this::notBegun, limits.lease());
        } catch (InterruptedException | RuntimeException e) {
            exchange.close();
            throw e;
        }
    }

    @Override
    public Tunnel tunnel(String address, int port) throws TransportException, InterruptedException {
        return host.tunnel(address, port);
    }

    @Override
    public void close() {
        closed = true;
        host.close();
    }

    /** Starts a script that only reads. Such a script may be part of the command line, which every user of the host can see. */
    private Exchange ask(Script script, String mark) throws InterruptedException {
        Elevation.Start start = elevation.startInline(script.bytes());
        var input = new ScriptInput(List.of(start.before()), List.of());
        return new Exchange(host, elevation.wording, host.start(start.commandLine()), mark, input, true);
    }

    private Exchange start(Script script, String mark, boolean endInput) throws InterruptedException {
        byte[] bytes = script.bytes();
        Elevation.Start start = elevation.start(bytes.length);
        var input = new ScriptInput(List.of(start.before(), bytes), script.payload());
        return new Exchange(host, elevation.wording, host.start(start.commandLine()), mark, input, endInput);
    }

    /** Explains why a script did not start: the connection broke, or the host refused. */
    private TransportException notBegun(Exchange exchange, EndedException e) {
        String complaint = exchange.complaint();
        if (e.broken() || exchange.lost()) {
            return e;
        }
        return new TransportException(Kind.REFUSED, host.name(), elevation.explained(complaint), e);
    }

    private String mark() {
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        return "kha-" + HexFormat.of().formatHex(bytes);
    }
}
