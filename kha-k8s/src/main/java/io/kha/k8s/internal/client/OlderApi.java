package io.kha.k8s.internal.client;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Cells;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.step.Check;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * What the API of older releases calls otherwise. Steps and checks speak today's API alone: here their reads and operations get the names
 * that the cluster's release knows, so that a plan shows what is really sent.
 */
public final class OlderApi {
    /**
     * A name of today, and the name before a minor version.
     *
     * @param since the first minor version that knows the name of today
     */
    private record Name(int since, String now, String then) {
        String in(String text) {
            return text.replace(now, then);
        }
    }

    private static final List<Name> PATHS = List.of(
            new Name(8, "/apis/rbac.authorization.k8s.io/v1/", "/apis/rbac.authorization.k8s.io/v1beta1/"),
            new Name(9, "/apis/apps/v1/", "/apis/extensions/v1beta1/"),
            new Name(11, "/deployments/coredns", "/deployments/kube-dns"));

    private static final List<Name> BODIES = List.of(
            new Name(
                    8,
                    "\"apiVersion\":\"rbac.authorization.k8s.io/v1\"",
                    "\"apiVersion\":\"rbac.authorization.k8s.io/v1beta1\""),
            new Name(9, "\"apiVersion\":\"apps/v1\"", "\"apiVersion\":\"extensions/v1beta1\""),
            new Name(14, "\"kubernetes.io/os\":", "\"beta.kubernetes.io/os\":"));

    private OlderApi() {}

    /** The placement of a step whose requests suit the release of each cluster. */
    public static Placement of(Placement placement) {
        if (placement.step() instanceof MaintenanceStep || placement.step() instanceof Reviewer) {
            return placement; // these are for releases that have today's names, and the engine asks for their type
        }
        return new Placement(
                of(placement.step()), placement.where(), placement.after(), placement.rolling(), placement.gate());
    }

    private static Step of(Step step) {
        return step instanceof Destructive destructive ? new DestructiveOfRelease(destructive) : new OfRelease(step);
    }

    /** The check, whose requests suit the release of each cluster. */
    public static Check of(Check check) {
        return new CheckOfRelease(check);
    }

    private static String translated(String text, List<Name> names, Cluster cluster) {
        for (var name : names) {
            if (!ApiRelease.of(cluster).since(name.since())) {
                text = name.in(text);
            }
        }
        return text;
    }

    private static boolean older(Cluster cluster) {
        return !ApiRelease.of(cluster).hasTodaysNames();
    }

    @SuppressWarnings("unchecked") // a translated read has the same answer
    private static <A> Read<A> read(Read<A> read, Cluster cluster) {
        return read instanceof Read.Api api
                ? (Read<A>) new Read.Api(translated(api.path(), PATHS, cluster), api.dryRun())
                : read;
    }

    private static List<Read<?>> reads(List<Read<?>> reads, Cluster cluster) {
        return reads.stream().<Read<?>>map(read -> read(read, cluster)).toList();
    }

    private static Decision decision(Decision decision, Cluster cluster) {
        return decision instanceof Decision.Change change
                ? Decision.change(
                        change.reason(),
                        change.ops().stream().map(op -> op(op, cluster)).toList())
                : decision;
    }

    private static Op op(Op op, Cluster cluster) {
        if (op instanceof Op.AwaitCondition a) {
            var path = translated(a.path(), PATHS, cluster);
            return new Op.AwaitCondition(
                    a.what(), path, a.names(), a.atLeast(), a.condition(), a.deadline(), a.interval(), a.excused());
        }
        if (!(op instanceof Op.Api api)) {
            return op;
        }
        var makes = new LinkedHashMap<Read<?>, Object>();
        api.makes().forEach((read, answer) -> makes.put(read(read, cluster), answer));
        var body = api.body() instanceof Content.Text text
                ? Content.of(translated(text.text(), BODIES, cluster))
                : api.body();
        return new Op.Api(
                api.what(), api.method(), translated(api.path(), PATHS, cluster), api.contentType(), body, makes);
    }

    private static final class DestructiveOfRelease extends OfRelease implements Destructive {
        private final Destructive destructive;

        DestructiveOfRelease(Destructive step) {
            super(step);
            destructive = step;
        }

        @Override
        public List<Loss> losses(Seen seen, Fleet fleet) {
            return destructive.losses(new SeenOfRelease(seen, fleet.cluster()), fleet);
        }
    }

    private static class OfRelease implements BuiltInStep, NamedStep.Restoring {
        private final Step step;

        OfRelease(Step step) {
            this.step = step;
        }

        @Override
        public Step inRestore() {
            return step instanceof NamedStep.Restoring own ? of(own.inRestore()) : this;
        }

        @Override
        public String id() {
            return step.id();
        }

        @Override
        public String title() {
            return step.title();
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            var reads = step.reads(scope);
            return older(scope.cluster()) ? OlderApi.reads(reads, scope.cluster()) : reads;
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return older(fleet.cluster())
                    ? decision(
                            step.decide(new SeenOfRelease(seen, fleet.cluster()), new FleetOfRelease(fleet)),
                            fleet.cluster())
                    : step.decide(seen, fleet);
        }

        @Override
        public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
            return older(fleet.cluster())
                    ? decision(
                            step.bound(new SeenOfRelease(seen, fleet.cluster()), new FleetOfRelease(fleet), unknown),
                            fleet.cluster())
                    : step.bound(seen, fleet, unknown);
        }
    }

    private record CheckOfRelease(Check check) implements ClassifyingCheck, NeedsControlPlane {
        @Override
        public boolean needsControlPlane() {
            return NeedsControlPlane.is(check);
        }

        @Override
        public boolean isOfEndpoint(Diagnostic finding) {
            return NeedsControlPlane.isOfEndpoint(check, finding);
        }

        @Override
        public String id() {
            return check.id();
        }

        @Override
        public Collection<Host> hosts(Cluster cluster) {
            return check.hosts(cluster);
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            var reads = check.reads(scope);
            return older(scope.cluster()) ? OlderApi.reads(reads, scope.cluster()) : reads;
        }

        @Override
        public List<Read<?>> furtherReads(Fleet fleet) {
            return OlderApi.reads(check.furtherReads(new FleetOfRelease(fleet)), fleet.cluster());
        }

        @Override
        public List<Finding> classified(Fleet fleet) {
            return ClassifyingCheck.run(check, older(fleet.cluster()) ? new FleetOfRelease(fleet) : fleet);
        }
    }

    private record SeenOfRelease(Seen seen, Cluster cluster) implements Seen {
        @Override
        public Host host() {
            return seen.host();
        }

        @Override
        public <A> A get(Read<A> read) {
            return seen.get(read(read, cluster));
        }

        @Override
        public Instant asked(Read<?> read) {
            return seen.asked(read(read, cluster));
        }

        @Override
        public Instant answered(Read<?> read) {
            return seen.answered(read(read, cluster));
        }
    }

    private record FleetOfRelease(Fleet fleet) implements Fleet {
        @Override
        public Cluster cluster() {
            return fleet.cluster();
        }

        @Override
        public Seen seen(Host host) {
            return new SeenOfRelease(fleet.seen(host), fleet.cluster());
        }

        @Override
        public boolean answers(Host host) {
            return fleet.answers(host);
        }

        @Override
        public Inventory inventory() {
            return fleet.inventory();
        }

        @Override
        public Cells cells() {
            return fleet.cells();
        }

        @Override
        public Instant now() {
            return fleet.now();
        }
    }
}
