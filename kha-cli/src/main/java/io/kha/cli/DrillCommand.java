package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "drill",
        description = "Stops each leader of a healthy cluster, and measures the failover.",
        footer = {"%nExamples:", "  kha drill --html drill.html", "  kha drill --parts scheduler,etcd"})
final class DrillCommand extends ClusterCommand {
    @Mixin
    private Approval approval = new Approval();

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            description =
                    "The components to stop: controller-manager, scheduler, apiserver, load-balancer, keepalived, etcd. Default: all that another host can take over.")
    private List<String> parts = new ArrayList<>();

    @Option(names = "--html", paramLabel = "FILE", description = "Also write the report as HTML.")
    private @Nullable Path page;

    @Override
    void checkOptions() throws IOException {
        if (page != null) {
            requireReplaceable(page, "<!doctypehtml");
        }
    }

    @Override
    int run(Kha kha, Cluster cluster) throws IOException {
        var drill = parts.isEmpty()
                ? kha.drill(cluster)
                : kha.drill(cluster, options -> options.parts(parts.toArray(String[]::new)));
        people().println(drill);
        approval.require(terminal(), cluster.name());
        var report = Interruption.cancelsDrill(terminal().err(), cancellation -> {
            var ended = kha.run(drill, people()::println, cancellation);
            result(ended, ended);
            return ended;
        });
        if (page != null) {
            Files.writeString(page, report.toHtml());
        }
        return report.passed() ? Main.DONE : Main.DIFFERS;
    }
}
