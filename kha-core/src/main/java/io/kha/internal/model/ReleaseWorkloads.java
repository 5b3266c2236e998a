package io.kha.internal.model;

import io.kha.Chart;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.objects.Unmet;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The wait until the workloads of a Helm release have replaced their pods. It knows them by the annotations that Helm gives them. */
public final class ReleaseWorkloads {
    public static final String CONDITION = "io.kha/ReleaseServes";

    private ReleaseWorkloads() {}

    /** The wait for the workloads of one kind, which are in a list. */
    public static Op.AwaitCondition await(Chart chart, String kind, String list) {
        return new Op.AwaitCondition(
                "the " + kind + "s of the chart " + chart.name() + " have their pods",
                list,
                List.of(chart.namespace(), chart.name(), kind),
                0,
                CONDITION,
                chart.timeout(),
                Duration.ofSeconds(1));
    }

    /** The workloads of the release that lack pods. */
    public static List<Unmet> lacking(
            Op.AwaitCondition wait, Stream<JsonNode> workloads, BiPredicate<String, JsonNode> excused) {
        var kind = wait.names().get(2);
        var release = wait.names().get(0) + "/" + wait.names().get(1);
        return workloads
                .filter(it -> new Doc(it).release().equals(release))
                .filter(it -> !new RolloutStatus(kind, new Doc(it)).servesPaused())
                .flatMap(it -> unmet(kind, it, Optional.empty()).filter(_ -> !excused.test(kind, it)).stream())
                .toList();
    }

    /** @param first what it lacks before its rollout counts */
    static Optional<Unmet> unmet(String kind, JsonNode workload, Optional<String> first) {
        var it = new Doc(workload);
        return first.or(new RolloutStatus(kind, it)::lack)
                .filter(_ -> !it.has("metadata", "deletionTimestamp"))
                .map(lack -> Unmet.ofWorkload(kind, workload, lack));
    }
}
