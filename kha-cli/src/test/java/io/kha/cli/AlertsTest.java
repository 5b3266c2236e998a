package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Kha;
import io.kha.Metrics;
import io.kha.Report;
import io.kha.internal.engine.Statuses;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Prometheus' own promtool reads the metrics of a simulated cluster, and says which of the example's alerts they fire. */
class AlertsTest {
    private static final Path RULES = Path.of("../kha-examples/alerts.yaml").toAbsolutePath();
    private static final Path PROMTOOL = Path.of("/usr/bin/promtool");
    private static final String CLUSTER = """
            name: prod
            kubernetes: 1.36.2
            masters: [10.0.0.11]
            workers: [{name: worker, address: 10.0.0.21}]
            network: {bridge: 10.244.0.0/16}
            pki: {leafValidity: 365d}
            maintenance: {snapshots: {every: 1h}}
            """;

    @TempDir
    private Path folder;

    @Test
    void eachAlertFiresForItsCause_andNoneForAHealthyCluster() throws Exception {
        assumeTrue(Files.isExecutable(PROMTOOL), "needs promtool, from Debian's package prometheus");
        promtool("", "check", "rules", "--lint-fatal", RULES.toString());
        var cluster = Definition.parse(CLUSTER);
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
            var status = kha.status(cluster);
            var healthy = Metrics.of(status).with(kha.verify(cluster)).with(kha.plan(cluster));
            var now = status.at();
            fires(healthy, now);
            fires(healthy, now.plus(Duration.ofHours(3)), "KhaMetricsStale");
            fires(healthy, now.plus(Duration.ofDays(350)), "KhaMetricsStale", "KhaCertificatesEnd");
            var unsaved = Statuses.of(
                    cluster,
                    now,
                    it -> it.member("ip-10-0-0-11").snapshot = Optional.of(now.minus(Duration.ofDays(2))));
            fires(Metrics.of(unsaved), now, "KhaSnapshotsOld", "KhaStateUnknown");
            var stamp = "kha_status_timestamp_seconds{cluster='%s'}";
            fires(
                    List.of(
                            Map.of("series", stamp.formatted("prod"), "values", "0+0x70"),
                            Map.of("series", stamp.formatted("gone"), "values", "0 stale")),
                    "KhaMetricsMissing");
            fires(List.of(), "KhaMetricsMissing");

            var odd = Diagnostic.finding(Diagnostic.Severity.WARNING, "own/\"a\\b\"", "", "odd", "none");
            var changed = Definition.parse(CLUSTER.replace("1h", "2h"));
            var drifted = healthy.with(kha.plan(changed))
                    .with(new Report(List.of(), List.of(odd, odd), Optional.empty(), Optional.empty(), List.of(), ""));
            fires(drifted, now, "KhaDrift");
            assertTrue(
                    drifted.toString()
                            .contains(
                                    "kha_findings{check=\"own/\\\"a\\\\b\\\"\",cluster=\"prod\",severity=\"warning\"} 2\n"),
                    drifted::toString);
            var page = Files.readString(Path.of("../docs/guides/operate/ci.md"));
            drifted.samples().forEach(it -> assertTrue(page.contains("`" + it.name() + "`"), it::name));

            var upgraded = Definition.parse(CLUSTER.replace("1.36.2", "1.36.4"));
            fires(Metrics.of(kha.status(upgraded)).with(kha.verify(upgraded)), now, "KhaDrift");
            fires(
                    Stream.of("kha_degraded", "kha_failures_tolerated", "kha_status_timestamp_seconds")
                            .map(name -> Map.of("series", name + "{cluster='prod'}", "values", "1+0x70"))
                            .toList(),
                    "KhaClusterDegraded");

            fleet.crash(fleet.host("worker"));
            status = kha.status(cluster);
            var broken = Metrics.of(status).with(kha.verify(cluster)).with(kha.plan(cluster));
            fires(broken, status.at(), "KhaHostUnreachable", "KhaNoFailureTolerated", "KhaPlanRefused");
            assertFalse(broken.toString().contains("kha_plan_changes"), "a refused plan says nothing of drift");

            var master = fleet.host("ip-10-0-0-11");
            master.delete("/etc/kubernetes/manifests/kube-apiserver.yaml");
            fleet.advance(Duration.ofMinutes(1));
            fires(Metrics.of(kha.status(cluster)), now, "KhaHostUnreachable", "KhaClusterDown");
            fleet.crash(master);
            var blind = Metrics.of(kha.status(cluster)).with(kha.verify(cluster));
            fires(blind, now, "KhaHostUnreachable", "KhaStateUnknown");
        }
    }

    /** The clock of promtool begins at 0, so timestamps are given from that moment on. */
    private void fires(Metrics metrics, Instant begin, String... alerts) throws Exception {
        promtool(metrics.toString(), "check", "metrics");
        fires(
                metrics.toString()
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> {
                            var series = line.substring(0, line.lastIndexOf(' '));
                            long value = Long.parseLong(line.substring(series.length() + 1));
                            long shift = series.contains("_timestamp_seconds{") ? begin.getEpochSecond() : 0;
                            return Map.of("series", series, "values", (value - shift) + "+0x70");
                        })
                        .toList(),
                alerts);
    }

    private void fires(List<Map<String, String>> series, String... alerts) throws Exception {
        var firing = Map.of(
                "expr", "group by (alertname) (ALERTS{alertstate='firing'})",
                "eval_time", "65m",
                "exp_samples",
                        Stream.of(alerts)
                                .map(it -> Map.of("labels", "{alertname='" + it + "'}", "value", 1))
                                .toList());
        var test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", List.of(firing));
        var file = folder.resolve("test.json");
        new ObjectMapper()
                .writeValue(file.toFile(), Map.of("rule_files", List.of(RULES.toString()), "tests", List.of(test)));
        promtool("", "test", "rules", file.toString());
    }

    private void promtool(String input, String... arguments) throws IOException, InterruptedException {
        var process = new ProcessBuilder(Stream.concat(Stream.of(PROMTOOL.toString()), Stream.of(arguments))
                        .toList())
                .redirectInput(Files.writeString(folder.resolve("input"), input).toFile())
                .redirectErrorStream(true)
                .start();
        var said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), said);
    }
}
