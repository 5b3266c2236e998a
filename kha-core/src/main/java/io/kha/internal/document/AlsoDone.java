package io.kha.internal.document;

import io.kha.ErrorCode;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.internal.handover.Handover;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;

/** What an apply does besides its steps. It follows from the rest of a plan, so no digest covers it, and it holds for old saved plans too. */
public final class AlsoDone {
    private static final List<String> RECORDS =
            List.of("/var/lib/kha/settings/history.json.gz", "/etc/kubernetes/kha-init-copy.yaml");

    private AlsoDone() {}

    public static List<Highlight> of(PlanParts plan) {
        boolean postpones = plan.problems.stream().anyMatch(it -> it.code().equals(ErrorCode.POSTPONED));
        if (!Diagnostics.errors(plan.problems).isEmpty()
                || (plan.steps.isEmpty() && (postpones || !(plan.records() || plan.touchesKured())))) {
            return List.of();
        }
        var all = new ArrayList<Highlight>();
        all.add(also("lock", List.of("/var/lib/kha"), List.of(), "keeps locks and logs in /var/lib/kha"));
        if (plan.records()) {
            var masters = plan.cluster.masters().stream().map(Host::name).toList();
            all.add(also("record", RECORDS, masters, "saves history and config on the masters"));
        }
        var hosts = new Handover(plan.cluster, plan.steps)
                .hosts().stream().map(Host::name).toList();
        if (!hosts.isEmpty()) {
            var text = "may run an sshd on port " + Handover.PORT + " of " + Shown.counted(hosts.size(), "host")
                    + " to pass files on, unless you use "
                    + Remedy.NO_HANDOVER.in(plan.cluster);
            all.add(also("serve", List.of(String.valueOf(Handover.PORT)), hosts, text));
        }
        return List.copyOf(all);
    }

    /** What nearly every apply does shares a line. */
    public static String text(PlanParts plan) {
        var text = new StringBuilder();
        for (var it : of(plan)) {
            text.append(text.isEmpty() ? "" : it.action().equals("serve") ? "\n" : "; ")
                    .append(it);
        }
        return text.isEmpty()
                ? ""
                : HighlightsText.labelled("Also:", text.toString().lines().toList());
    }

    private static Highlight also(String action, List<String> components, List<String> hosts, String text) {
        return new Highlight(Highlight.ALSO, action, "", "", hosts, action, components, text);
    }
}
