package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Host;
import io.kha.internal.model.ReadName;
import io.kha.internal.step.AsksFurther;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.HealthPart;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusValues;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Makes the reads of all parts of a status at once, then lets each part add its values. A part that fails does not stop the others. */
final class StatusReader {
    private static final String FROM_API = "nodes, apiservers and the control plane's leaders are unknown: ";

    private final Cluster cluster;
    private final Inventory inventory;
    private final List<StatusPart> parts;
    private final List<Placed> placed = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<UnknownRead> unanswered = new ArrayList<>();
    private Optional<OtherEndpoint> otherEndpoint = Optional.empty();

    /** A part whose reads are known, with its hosts. */
    private record Placed(StatusPart part, List<Host> hosts) {}

    StatusReader(Cluster cluster, Inventory inventory, List<StatusPart> parts) {
        this.cluster = cluster;
        this.inventory = inventory;
        this.parts = List.copyOf(parts);
    }

    /** Connects to every host that is not off, even if no part reads from it, to find out whether it is reachable. */
    ClusterStatus read(Survey survey, Facts facts, Set<Host> off) throws InterruptedException {
        var at = facts.now();
        var wanted = new LinkedHashMap<Host, Set<Read<?>>>();
        cluster.hosts().forEach(host -> wanted.put(host, new LinkedHashSet<>()));
        addReads(wanted);
        if (usesApi()) {
            cluster.masters()
                    .forEach(master -> wanted.computeIfAbsent(master, _ -> new LinkedHashSet<>())
                            .add(Survey.ADMIN));
        }
        wanted.keySet().removeAll(off);
        survey.read(wanted);
        var fleet = new FleetView(cluster, facts, null, inventory, CellBox.PLANNED, at);
        readAgain(survey, fleet);
        readFurther(survey, fleet);
        return status(fleet, facts);
    }

    /** Repeats the reads that the parts doubt. The first time, they have competed with all other reads of their host. */
    void readAgain(Survey survey, Fleet fleet) throws InterruptedException {
        var wanted = new LinkedHashMap<Host, List<Read<?>>>();
        for (var each : placed) {
            for (var host : fleet.answering(each.hosts())) {
                wanted.merge(
                        host, orNone(() -> each.part().doubted(fleet.seen(host), fleet), List.of()), Lists::concat);
            }
        }
        wanted.values().removeIf(List::isEmpty);
        survey.read(wanted);
    }

    void readFurther(Survey survey, Fleet fleet) throws InterruptedException {
        otherEndpoint = OtherEndpoint.of(cluster, survey);
        if (otherEndpoint.isPresent() && fleet.answers(Fleet.API)) {
            survey.read(Map.of(Fleet.API, List.of(otherEndpoint.get().probe())));
        }
        for (var each : placed) {
            if (each.part() instanceof AsksFurther asking) {
                survey.read(orNone(() -> asking.furtherReads(fleet), Map.of()));
            }
        }
    }

    private static <T> T orNone(Supplier<T> reads, T none) {
        try {
            return reads.get();
        } catch (RuntimeException _) {
            return none; // the part meets the same when it adds its values, and the status tells of it then
        }
    }

    private boolean usesApi() {
        return placed.stream().anyMatch(part -> part.hosts().contains(Fleet.API));
    }

    /** Adds the reads of all parts. */
    void addReads(Map<Host, Set<Read<?>>> wanted) {
        for (var part : parts) {
            try {
                var hosts = List.copyOf(part.hosts(cluster));
                for (var host : hosts) {
                    var reads = List.copyOf(part.reads(new Scope(host, cluster, inventory)));
                    reads.forEach(read -> PlacementCheck.require(host, read));
                    wanted.computeIfAbsent(host, _ -> new LinkedHashSet<>()).addAll(reads);
                }
                placed.add(new Placed(part, hosts));
            } catch (RuntimeException e) {
                failures.add(failed(part, e));
            }
        }
    }

    /** Builds the status from the answers. */
    ClusterStatus status(Fleet fleet, Facts facts) {
        return Statuses.of(fleet.cluster(), fleet.now(), status -> {
            for (var host : cluster.hosts()) {
                var silence = facts.silence(host);
                if (silence != null) {
                    status.host(host.name()).unreachable = Optional.of(silence);
                    if (facts.refuses(host)) {
                        status.instance(HealthPart.NO_LOGIN, host.name(), false);
                    }
                }
            }
            var silence = facts.silence(Fleet.API);
            if (!usesApi()) {
                status.unknown(FROM_API + "no Kubernetes API client that reads them was found; add the module kha-k8s");
            } else if (silence != null) {
                status.unknown(FROM_API + silence);
            }
            failures.forEach(status::unknown);
            otherEndpoint.ifPresent(it -> status.instance(HealthPart.OTHER_ENDPOINT, it.hostPort(), !it.isDown(facts)));
            for (var each : placed) {
                for (var host : each.hosts()) {
                    if (facts.silence(host) == null) {
                        add(each.part(), host, fleet, status);
                    }
                }
            }
        });
    }

    /** Known after {@link #readFurther}. */
    Optional<OtherEndpoint> otherEndpoint() {
        return otherEndpoint;
    }

    /** The failed reads of hosts that the health depends on. Known after {@link #status}. */
    List<UnknownRead> unanswered() {
        return unanswered;
    }

    private void add(StatusPart part, Host host, Fleet fleet, StatusValues status) {
        try {
            part.add(fleet.seen(host), fleet, status);
        } catch (UnknownRead u) {
            if (part instanceof HealthPart && u.why() == UnknownRead.Why.UNANSWERED && !host.equals(Fleet.API)) {
                unanswered.add(u);
                status.instance(HealthPart.UNREAD, host.name(), false);
            }
            status.unknown(u.host() + ": " + Shown.plain(ReadName.of(u.read())) + " is unknown: " + u.reason());
        } catch (RuntimeException e) {
            status.unknown(failed(part, e));
        }
    }

    private static String failed(StatusPart part, RuntimeException e) {
        return "the values of " + part.getClass().getSimpleName() + " are unknown: the part failed with " + e;
    }
}
