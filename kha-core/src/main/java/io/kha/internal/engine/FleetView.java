package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Deferred;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.ParseCache;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The basis of a decision: the hosts' answers, and on top of them the changes of earlier planned steps. */
final class FleetView implements Fleet {
    private final Map<Object, Object> cache = new HashMap<>();
    private final Cluster cluster;
    private final Facts facts;

    @Nullable
    private final Overlay overlay;

    private final Inventory inventory;
    private final Cells cells;
    private final Instant now;

    @Nullable
    private ReadDigests digests;

    private @Nullable FleetView advisory;
    private @Nullable Function<Read.Api, ApiAnswer> assumed;
    private Predicate<Deferred> postponed = _ -> false;

    FleetView(Cluster cluster, Facts facts, @Nullable Overlay overlay, Inventory inventory, Cells cells, Instant now) {
        this.cluster = cluster;
        this.facts = facts;
        this.overlay = overlay;
        this.inventory = inventory;
        this.cells = cells;
        this.now = now;
    }

    @Override
    public <T> T cached(Object key, Supplier<T> value) {
        return once(cache, key, value);
    }

    @Override
    public <T> T cachedForRun(Object key, Supplier<T> value) {
        return once(cells instanceof CellBox run ? run.computed : cache, key, value);
    }

    /** Unlike computeIfAbsent, this lets one value be made of others. */
    @SuppressWarnings("unchecked")
    private static <T> T once(Map<Object, Object> cache, Object key, Supplier<T> value) {
        var known = cache.containsKey(key) ? (T) cache.get(key) : value.get();
        cache.put(key, known);
        return known;
    }

    @Override
    public Fleet advisory() {
        if (advisory == null || advisory.overlay != before()) { // only one, so that its cache lasts as long as this one
            var view = new FleetView(cluster, facts, before(), inventory, cells, now).postponing(postponed);
            view.advisory = view;
            advisory = view;
        }
        return advisory;
    }

    @Override
    public Fleet beforePlan() {
        var view = new FleetView(cluster, facts, before(), inventory, cells, now).postponing(postponed);
        view.digests = digests;
        return view;
    }

    @Override
    public boolean adopts() {
        return before() != null;
    }

    private @Nullable Overlay before() {
        return overlay == null ? null : overlay.adopted();
    }

    @Override
    public boolean postpones(Deferred work) {
        return postponed.test(work);
    }

    @Override
    public boolean isApplying() {
        return facts.approved != null;
    }

    @Override
    public Optional<List<Loss>> approvedLosses() {
        return Optional.ofNullable(facts.applied).map(Plan::destroys);
    }

    @Override
    public boolean leavesOut(String step, Host host) {
        return facts.approved != null && !facts.approved.shows(step, host.name());
    }

    @Override
    public Optional<Diagnostic> foreign(Host host) {
        return Optional.ofNullable(facts.leftOut(host)).filter(Diagnostic::isError);
    }

    @Override
    public boolean refuses(Host host) {
        return !answers(host) && facts.refuses(host);
    }

    @Override
    public Optional<TransportException> connectionError(Host host) {
        return facts.trouble(host) instanceof TransportException it && !answers(host)
                ? Optional.of(it)
                : Optional.empty();
    }

    FleetView postponing(Predicate<Deferred> work) {
        postponed = work;
        return this;
    }

    /** A view in which the API gives these answers, unless a planned operation has declared one. */
    Fleet assuming(Function<Read.Api, ApiAnswer> answers) {
        var view = new FleetView(cluster, facts, overlay, inventory, cells, now).postponing(postponed);
        view.digests = digests;
        view.assumed = answers;
        return view;
    }

    boolean lacksControlPlane() {
        return Survey.mastersWithKubeconfig(cluster, facts).isEmpty();
    }

    /** Whether an earlier planned step gives a master an administrator's kubeconfig. */
    boolean plansControlPlane() {
        var over = overlay;
        return over != null
                && cluster.masters().stream().anyMatch(m -> over.get(m, Survey.ADMIN) == Op.Unsettled.UNSETTLED);
    }

    /** Records in these digests what the next decisions are based on. */
    void follow(ReadDigests next) {
        this.digests = next;
    }

    @Override
    public Cluster cluster() {
        return facts.masters.on(cluster);
    }

    @Override
    public Seen seen(Host host) {
        return new SeenView(host);
    }

    @Override
    public boolean answers(Host host) {
        var does = facts.silence(host) == null;
        if (digests != null) {
            digests.asked(host);
        }
        return does;
    }

    @Override
    public Inventory inventory() {
        return inventory;
    }

    @Override
    public Cells cells() {
        return cells;
    }

    @Override
    public Instant now() {
        return now;
    }

    /**
     * Whether every administrator's kubeconfig is about to be replaced, for example while {@code kubeadm init} is running. The API's
     * current answers are then incomplete.
     */
    private boolean adminKubeconfigsAreBeingReplaced() {
        var over = overlay;
        if (over == null) {
            return false;
        }
        var mastersWithKubeconfig = Survey.mastersWithKubeconfig(cluster, facts);
        return !mastersWithKubeconfig.isEmpty()
                && mastersWithKubeconfig.stream().allMatch(m -> over.get(m, Survey.ADMIN) == Op.Unsettled.UNSETTLED);
    }

    private final class SeenView implements Seen, ParseCache {
        private final Host host;

        SeenView(Host host) {
            this.host = host;
        }

        @Override
        public Map<Object, Map.Entry<Object, Object>> parsed() {
            return facts.parsed;
        }

        @Override
        public Host host() {
            return host;
        }

        @Override
        public Instant asked(Read<?> read) {
            return facts.span(host, read).asked();
        }

        @Override
        public Instant answered(Read<?> read) {
            return facts.span(host, read).answered();
        }

        @Override
        @SuppressWarnings("unchecked") // every answer has the type its read names
        public <A> A get(Read<A> read) {
            var planned = overlay == null ? null : overlay.get(host, read);
            if (assumed != null && read instanceof Read.Api api && !(planned instanceof ApiAnswer)) {
                return (A) assumed.apply(api);
            }
            if (planned == Op.Unsettled.UNSETTLED) {
                throw new UnknownRead(host, read, UnknownRead.Why.UNSETTLED);
            }
            if (planned != null) {
                return (A) planned;
            }
            if (host.equals(Fleet.API) && adminKubeconfigsAreBeingReplaced()) {
                throw new UnknownRead(host, read, UnknownRead.Why.UNSETTLED);
            }
            var answer = facts.get(host, read);
            if (digests != null) {
                digests.asked(host).add(read);
            }
            return (A) answer;
        }
    }
}
