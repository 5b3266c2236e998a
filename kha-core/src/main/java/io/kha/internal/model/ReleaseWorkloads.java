package io.kha.internal.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Chart;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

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

    /** A line for each workload that lacks pods, in the form that {@link ReadyWorkloads#explained} takes. */
    public static List<String> lacking(
            Op.AwaitCondition wait, Stream<JsonNode> workloads, BiPredicate<String, JsonNode> excused) {
        var kind = wait.names().get(2);
        var lines = new ArrayList<String>();
        workloads.forEach(workload -> {
            var metadata = workload.path("metadata");
            var release = Stream.of("namespace", "name")
                    .map(part -> metadata.path("annotations")
                            .path("meta.helm.sh/release-" + part)
                            .asText())
                    .toList();
            var lack = ObjectConditions.rollout(kind + "List", workload);
            if (release.equals(wait.names().subList(0, 2))
                    && !metadata.hasNonNull("deletionTimestamp")
                    && !lack.isEmpty()
                    && !excused.test(kind, workload)) {
                lines.add(metadata.path("namespace").asText() + "/" + kind + "/"
                        + metadata.path("name").asText() + ": " + lack + ReadyWorkloads.refusal(workload));
            }
        });
        return lines;
    }
}
