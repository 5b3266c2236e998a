package io.kha.internal.document;

import io.kha.PlannedStep;
import io.kha.internal.step.Area;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Fleet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What a plan's steps work on, in words instead of ids. */
public final class WorkText {

    private static final Set<String> WAITS = Set.of("await", "condition");

    private WorkText() {}

    /** A line for each set of hosts. Steps that only wait are left out, unless the plan has no others. */
    public static String of(List<PlannedStep> steps) {
        var changing = steps.stream()
                .filter(step -> step.ops().stream().anyMatch(op -> !WAITS.contains(op.kind())))
                .toList();
        var topics = Lists.grouped(changing.isEmpty() ? steps : changing, WorkText::topic);
        if (topics.keySet().stream().anyMatch(topic -> topic.startsWith("add-on "))) {
            topics.remove("add-ons");
        }
        var lines = new ArrayList<String>();
        Lists.grouped(List.copyOf(topics.entrySet()), it -> hosts(it.getValue()))
                .forEach((hosts, alike) -> {
                    var line = new StringBuilder(
                                    hosts.size() == 1 && !hosts.contains(Fleet.API.name())
                                            ? hosts.iterator().next()
                                            : places(alike.getFirst().getValue()))
                            .append(':');
                    for (var topic : alike) {
                        if (line.length() + topic.getKey().length() + 2 > HighlightsText.WIDTH) {
                            lines.add(line.toString());
                            line = new StringBuilder(" ");
                        }
                        line.append(' ').append(topic.getKey()).append(',');
                    }
                    lines.add(line.substring(0, line.length() - 1));
                });
        return lines.isEmpty() ? "" : HighlightsText.labelled(changing.isEmpty() ? "Awaits:" : "Work:", lines);
    }

    private static Set<String> hosts(Collection<PlannedStep> steps) {
        return steps.stream().map(PlannedStep::host).collect(Collectors.toSet());
    }

    /** Such as "3 hosts and the API". */
    public static String places(List<PlannedStep> steps) {
        return places(hosts(steps));
    }

    static String places(Set<String> names) {
        boolean api = names.contains(Fleet.API.name());
        int count = names.size() - (api ? 1 : 0);
        var hosts = Shown.counted(count, "host");
        return !api ? hosts : count == 0 ? "the API" : hosts + " and the API";
    }

    public static String topic(PlannedStep step) {
        // On a master that runs, the step of kubeadm init starts no unit, and only tends super-admin.conf.
        boolean tends = StepId.KUBEADM_INIT.is(step)
                && step.ops().stream()
                        .allMatch(op -> op.with().getOrDefault("unit", "").isEmpty());
        return tends ? Area.CONFIGURATION.words() : Area.words(step.id(), step.title());
    }
}
