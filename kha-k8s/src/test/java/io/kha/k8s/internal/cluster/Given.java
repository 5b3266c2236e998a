package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Scope;
import io.kha.step.Check;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Connection;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import io.kha.transport.Watch;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A fleet whose API answered what it is given. */
final class Given implements Fleet, Seen {
    private final Cluster cluster;
    private final Map<Read<?>, Object> answers = new HashMap<>();
    private final Map<Host, String> names = new HashMap<>();
    private final Set<Host> silent = new HashSet<>();
    private final Map<String, Map<Read<?>, Object>> told = new HashMap<>();
    private Instant clock = Instant.EPOCH;
    private @Nullable Connection asked;

    Given(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The API answered a path with this object. */
    Given there(String path, String json) {
        return answered(path, 200, json);
    }

    Given answered(String path, int status, String body) {
        return answered(new Read.Api(path), status, body);
    }

    Given answered(Read.Api read, int status, String body) {
        answers.put(read, new ApiAnswer(status, body));
        return this;
    }

    /** The API has no such object. */
    Given absent(String path) {
        return answered(path, 404, "{\"reason\":\"NotFound\"}");
    }

    Given silent(Host host) {
        silent.add(host);
        return this;
    }

    /** Asks a connection what a step reads. */
    Given read(Connection connection, Step step) throws InterruptedException {
        answers.putAll(connection
                .execute(Batch.reading(step.reads(new Scope(API, cluster, Inventory.EMPTY))), Watch.NONE)
                .answers());
        return this;
    }

    /** Asks a connection what a check reads. */
    Given read(Connection connection, Check check) throws InterruptedException {
        answers.putAll(connection
                .execute(Batch.reading(check.reads(new Scope(API, cluster, Inventory.EMPTY))), Watch.NONE)
                .answers());
        answers.putAll(connection
                .execute(Batch.reading(check.furtherReads(this)), Watch.NONE)
                .answers());
        return this;
    }

    /** Asks a connection for each answer when it is needed. */
    Given asking(Connection connection) {
        asked = connection;
        return this;
    }

    Decision decide(Step step) {
        return step.decide(this, this);
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public Seen seen(Host host) {
        return host.equals(API) ? this : new OfHost(host);
    }

    /** A host calls itself so. */
    Given calledItself(Host host, String name) {
        names.put(host, name);
        return this;
    }

    /** A host answers this. */
    Given told(String host, Read<?> read, Object answer) {
        told.computeIfAbsent(host, _ -> new HashMap<>()).put(read, answer);
        return this;
    }

    /** What the hosts' clocks show. */
    Given clock(String time) {
        clock = Instant.parse(time);
        return this;
    }

    /** What a host answers: the time, and its own name, that of its node unless another was given. */
    private final class OfHost implements Seen {
        private final Host host;

        OfHost(Host host) {
            this.host = host;
        }

        @Override
        public Host host() {
            return host;
        }

        @Override
        public Instant asked(Read<?> read) {
            return now();
        }

        @Override
        public Instant answered(Read<?> read) {
            return now();
        }

        @Override
        @SuppressWarnings("unchecked")
        public <A> A get(Read<A> read) {
            var own = told.getOrDefault(host.name(), Map.of()).get(read);
            if (own != null) {
                return (A) own;
            }
            if (read.equals(DnsLookup.read(cluster))) {
                return (A) new CommandAnswer(0, "host 6b 68 85 80 00 01 00 01\npod 6b 68 85 80 00 01 00 01\n", "");
            }
            if (read.equals(AddonsAccepted.tokens(cluster))) {
                return (A) new CommandAnswer(0, "", "");
            }
            if (read.equals(FlannelSubnets.SUBNETS) || read.equals(KubeletSkew.ADOPTED)) {
                return (A) FileState.ABSENT;
            }
            if (read.equals(new Read.Sysctl("kernel.hostname"))) {
                return (A) names.getOrDefault(host, host.name());
            }
            if (read.equals(Read.passing("date", "+%s"))) {
                return (A) new CommandAnswer(0, clock.getEpochSecond() + "\n", "");
            }
            throw new UnknownRead(host, read, UnknownRead.Why.UNASKED);
        }
    }

    @Override
    public Host host() {
        return API;
    }

    @Override
    public Instant asked(Read<?> read) {
        return now();
    }

    @Override
    public Instant answered(Read<?> read) {
        return now();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <A> A get(Read<A> read) {
        if (asked != null && !answers.containsKey(read)) {
            try {
                answers.putAll(
                        asked.execute(Batch.reading(List.of(read)), Watch.NONE).answers());
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        if (asked == null && read instanceof Read.Api api && api.dryRun() != null && !answers.containsKey(read)) {
            return (A) new ApiAnswer(200, "{}");
        }
        if (!answers.containsKey(read)) {
            throw new UnknownRead(API, read, UnknownRead.Why.UNREACHABLE);
        }
        return (A) answers.get(read);
    }

    @Override
    public boolean answers(Host host) {
        return !silent.contains(host);
    }

    @Override
    public Inventory inventory() {
        return Inventory.EMPTY;
    }

    @Override
    public Cells cells() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Instant now() {
        return Instant.EPOCH;
    }

    static List<String> describe(Decision decision) {
        return decision instanceof Decision.Change c
                ? c.ops().stream().map(o -> o.describe()).toList()
                : List.of();
    }
}
