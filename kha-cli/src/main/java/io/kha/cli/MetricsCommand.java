package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import io.kha.Metrics;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "metrics",
        description = "Prints the status, findings and drift as Prometheus metrics.",
        footer = {"%nExample:", "  kha metrics --out /var/lib/prometheus/node-exporter/kha-prod.prom"})
final class MetricsCommand extends ClusterCommand {
    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the metrics to this file, replacing it atomically.")
    private @Nullable Path out;

    @Option(names = "--no-plan", description = "Skip the drift metrics. They need a plan, which may download binaries.")
    private boolean noPlan;

    @Override
    boolean onlyInspects() {
        return noPlan;
    }

    @Override
    void checkOptions() throws IOException {
        if (out != null) {
            requireReplaceable(out, "#HELPkha_");
            var folder = (Files.exists(out) ? out.toRealPath() : out.toAbsolutePath()).getParent();
            if (folder != null && !Files.isWritable(folder)) {
                throw new AccessDeniedException(folder.toString());
            }
        }
    }

    @Override
    int run(Kha kha, Cluster cluster) throws IOException {
        var read = Metrics.of(kha.status(cluster)).with(kha.verify(cluster));
        var all = noPlan ? read : read.with(kha.plan(cluster));
        var metrics = isSimulated() ? all.simulated() : all;
        if (out != null) {
            metrics.write(out);
        }
        if (out == null || json()) {
            verbatim(metrics.toString(), metrics);
        }
        return Main.DONE;
    }
}
