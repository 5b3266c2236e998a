package io.kha;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.NewFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A cluster's status, and optionally its findings and drift, as gauges for Prometheus. A value that is unknown has no sample. Contains no
 * secret. Immutable.
 *
 * <pre>{@code Metrics.of(kha.status(cluster)).with(kha.verify(cluster)).with(kha.plan(cluster)).write(file);}</pre>
 */
@CheckReturnValue
public final class Metrics implements JsonDocument {
    /**
     * One value.
     *
     * @param name the metric's name, such as {@code kha_node_ready}
     * @param labels the labels, among them {@code cluster}
     * @param value 1 for yes and 0 for no, a number, or seconds since 1970
     */
    public record Sample(String name, Map<String, String> labels, long value) {
        public Sample {
            labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        }
    }

    private final ClusterStatus status;
    private final Optional<Report> report;
    private final Optional<Plan> plan;
    private final boolean simulated;

    private Metrics(ClusterStatus status, Optional<Report> report, Optional<Plan> plan, boolean simulated) {
        this.status = status;
        this.report = report;
        this.plan = plan;
        this.simulated = simulated;
    }

    /** The metrics of hosts, leaders, etcd, snapshots and certificates. */
    public static Metrics of(ClusterStatus status) {
        return new Metrics(Objects.requireNonNull(status, "status"), Optional.empty(), Optional.empty(), false);
    }

    /** These metrics with the findings of {@link Kha#verify}. */
    public Metrics with(Report findings) {
        return new Metrics(status, Optional.of(findings), plan, simulated);
    }

    /**
     * These metrics with what an apply would change.
     *
     * @throws IllegalArgumentException if the plan is that of another cluster
     */
    public Metrics with(Plan drift) {
        if (!drift.cluster().name().equals(status.cluster())) {
            throw new IllegalArgumentException("the plan is for the cluster "
                    + drift.cluster().name() + ", but the status is for " + status.cluster());
        }
        return new Metrics(status, report, Optional.of(drift), simulated);
    }

    /** These metrics with {@code kha_simulated}, which says that they are not of real hosts. */
    public Metrics simulated() {
        return new Metrics(status, report, plan, true);
    }

    /** All values, in the order of {@link #toString()}. */
    @JsonProperty
    public List<Sample> samples() {
        return new Gauges()
                .all.values().stream()
                        .flatMap(family -> family.values().stream())
                        .toList();
    }

    /** Returns the metrics in Prometheus' text format. */
    @Override
    public String toString() {
        var text = new StringBuilder();
        new Gauges().all.forEach((family, samples) -> {
            text.append("# HELP " + family.id() + " " + family.help() + "\n# TYPE " + family.id() + " gauge\n");
            samples.forEach((labels, sample) -> text.append(sample.name() + labels + " " + sample.value() + "\n"));
        });
        return text.toString();
    }

    /**
     * Writes the text into a file in one move, so that node_exporter never reads a half. An earlier file keeps its mode, and a link stays.
     *
     * @throws KhaException if the file has anything but metrics of this cluster
     */
    public void write(Path given) throws IOException {
        if (Files.exists(given) && Files.size(given) > 0 && !isOwn(given)) {
            throw ErrorCode.INVALID_CALL.exception(
                    given + " does not contain the metrics of " + status.cluster() + ", so kha does not overwrite it",
                    "give each cluster a separate file");
        }
        NewFile.replace(given, "metrics", part -> NewFile.synced(part, toString()));
    }

    private boolean isOwn(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(1024), StandardCharsets.UTF_8)
                    .contains(MetricFamily.STATUS_TIMESTAMP_SECONDS.id() + "{cluster=\"" + status.cluster() + "\"}");
        }
    }

    /** The samples by family and by the text of their labels. */
    private final class Gauges {
        final Map<MetricFamily, Map<String, Sample>> all = new EnumMap<>(MetricFamily.class);

        Gauges() {
            add(MetricFamily.STATUS_TIMESTAMP_SECONDS, status.at().getEpochSecond());
            add(MetricFamily.STATUS_COMPLETE, status.complete());
            if (simulated) {
                add(MetricFamily.SIMULATED, 1);
            }
            for (var host : status.hosts()) {
                if (host.outForRepair()) {
                    add(MetricFamily.HOST_OUT_FOR_REPAIR, 1, "host", host.name());
                } else {
                    add(MetricFamily.HOST_REACHABLE, host.reachable(), "host", host.name());
                }
                host.ready().ifPresent(it -> add(MetricFamily.NODE_READY, it, "host", host.name()));
                host.cordoned().ifPresent(it -> add(MetricFamily.NODE_CORDONED, it, "host", host.name()));
                host.apiserver().ifPresent(it -> add(MetricFamily.APISERVER_READY, it, "host", host.name()));
                host.kubelet()
                        .ifPresent(it -> add(MetricFamily.KUBELET_VERSION, 1, "host", host.name(), "version", it));
            }
            status.leaders().stream()
                    .filter(Leader::known)
                    .forEach(it -> add(MetricFamily.LEADERS, it.hosts().size(), "component", it.component()));
            for (var member : status.etcd()) {
                member.healthy().ifPresent(it -> add(MetricFamily.ETCD_HEALTHY, it, "host", member.name()));
                member.size().ifPresent(it -> add(MetricFamily.ETCD_DATABASE_BYTES, it, "host", member.name()));
                member.snapshot()
                        .ifPresent(it -> add(
                                MetricFamily.SNAPSHOT_TIMESTAMP_SECONDS, it.getEpochSecond(), "host", member.name()));
            }
            // A file may have several certificates. They are sorted by their end, and the first one stays.
            status.certificates()
                    .forEach(it -> add(
                            MetricFamily.CERTIFICATE_END_TIMESTAMP_SECONDS,
                            it.end().getEpochSecond(),
                            "host",
                            it.host(),
                            "file",
                            it.file()));
            health(report.flatMap(Report::health).orElse(status.health()));
            report.ifPresent(this::findings);
            plan.ifPresent(it -> {
                add(
                        MetricFamily.PLAN_ERRORS,
                        it.errors().size() + it.postponed().size());
                if (it.errors().isEmpty()) { // a refused plan may lack steps
                    add(MetricFamily.PLAN_CHANGES, it.changes());
                    add(MetricFamily.PLAN_LOSSES, it.destroys().size());
                }
            });
        }

        private void health(Health health) {
            add(MetricFamily.HEALTHY, health.state() == Health.State.HEALTHY);
            if (health.state() == Health.State.UNKNOWN) {
                add(MetricFamily.UNKNOWN, 1, "reason", health.reason());
            } else {
                add(MetricFamily.DOWN, health.state() == Health.State.DOWN);
                add(MetricFamily.DEGRADED, health.state() == Health.State.DEGRADED);
                add(
                        MetricFamily.DIFFERS,
                        health.differs()
                                || plan.filter(it -> it.errors().isEmpty() && it.changes() > 0)
                                        .isPresent());
            }
            health.failuresTolerated().ifPresent(it -> add(MetricFamily.FAILURES_TOLERATED, it));
        }

        private void findings(Report found) {
            var counts = new LinkedHashMap<List<String>, Integer>();
            found.findings()
                    .forEach(it -> counts.merge(
                            List.of(
                                    "severity",
                                    it.severity().name().toLowerCase(Locale.ROOT),
                                    "check",
                                    it.check(),
                                    "host",
                                    it.host()),
                            1,
                            Integer::sum));
            counts.forEach((labels, count) -> add(MetricFamily.FINDINGS, count, labels.toArray(String[]::new)));
        }

        private void add(MetricFamily family, boolean value, String... labels) {
            add(family, value ? 1 : 0, labels);
        }

        /** @param labels names and values in turn */
        private void add(MetricFamily family, long value, String... labels) {
            var named = new TreeMap<>(Map.of("cluster", status.cluster()));
            for (int i = 0; i < labels.length; i += 2) {
                named.put(labels[i], labels[i + 1]);
            }
            named.values().removeIf(String::isEmpty); // Prometheus takes an empty label for none
            var text = named.entrySet().stream()
                    .map(it -> it.getKey() + "=\""
                            + it.getValue()
                                    .replace("\\", "\\\\")
                                    .replace("\"", "\\\"")
                                    .replace("\n", "\\n") + "\"")
                    .collect(joining(",", "{", "}"));
            all.computeIfAbsent(family, _ -> new LinkedHashMap<>())
                    .putIfAbsent(text, new Sample(family.id(), named, value));
        }
    }
}
