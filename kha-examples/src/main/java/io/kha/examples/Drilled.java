package io.kha.examples;

import io.kha.Cluster;
import io.kha.Drill;
import io.kha.DrillReport;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Timeline;
import io.kha.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Drills, and pages with time lines. */
final class Drilled {
    private Drilled() {}

    static DrillReport drilled(Kha kha, Cluster cluster, Path page) throws IOException {
        var drill = kha.drill(cluster);
        System.out.println(drill); // what will be stopped
        var report = kha.run(drill);
        System.out.println(report); // who took over
        Files.writeString(page, report.toHtml());
        return report;
    }

    static Drill withHosts(Kha kha, Cluster cluster, Consumer<String> cutPower, Consumer<String> givePower) {
        // tag::power[]
        var board = new Drill.Power() {
            @Override
            public void off(Host host) {
                cutPower.accept(host.name()); // by your cloud's API, or a management board
            }

            @Override
            public void on(Host host) {
                givePower.accept(host.name());
            }
        };
        var drill = kha.drill(
                cluster, options -> options.parts(Drill.ETCD, Drill.HOST).power(board));
        // end::power[]
        return drill;
    }

    static void drawn(Transport transport, Cluster cluster, Path page) throws IOException {
        var timeline = Timeline.create();
        try (var kha = Kha.over(transport, options -> options.listener(timeline))) {
            kha.apply(kha.plan(cluster)).orThrow();
        }
        Files.writeString(page, timeline.toHtml());
    }
}
