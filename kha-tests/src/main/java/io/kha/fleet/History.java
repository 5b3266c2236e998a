package io.kha.fleet;

import io.kha.examples.temporal.ClusterWorkflow;
import io.kha.examples.temporal.Proposal;
import io.temporal.client.WorkflowClient;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The current history of a cluster's workflow, as Temporal stores it. The text includes the unpacked plans. */
record History(int events, long bytes, String text) {
    private static final Pattern PLAN = Pattern.compile("\"document\":\"([^\"]+)\"");

    /** Keys in PEM and in kubeconfigs, and bootstrap tokens. */
    private static final Pattern SECRET =
            Pattern.compile("PRIVATE KEY-----|client-key-data: \\w|\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b");

    static History of(WorkflowClient temporal, String cluster) {
        var history = temporal.fetchHistory(ClusterWorkflow.id(cluster)).getHistory();
        var raw = history.toByteString().toString(StandardCharsets.ISO_8859_1);
        var plans = PLAN.matcher(raw)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .map(document -> new Proposal("", Proposal.Kind.CHANGE, "", document).json())
                .collect(Collectors.joining());
        return new History(
                history.getEventsCount(),
                history.getSerializedSize(),
                PLAN.matcher(raw).replaceAll("") + plans);
    }

    boolean hasSecret() {
        return SECRET.matcher(text).find();
    }
}
