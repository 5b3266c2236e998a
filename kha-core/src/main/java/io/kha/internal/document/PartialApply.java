package io.kha.internal.document;

import io.kha.PlannedStep;
import io.kha.internal.util.Shown;
import java.util.List;

/**
 * What an apply that ended early has touched. Its remaining plan carries this, because the outcomes have no
 * component for it.
 *
 * @param unverified the remaining steps that were or may have been started
 */
public record PartialApply(List<String> hosts, List<PlannedStep> unverified) {
    public static final PartialApply NONE = new PartialApply(List.of(), List.of());

    private static final int NAMED_HOSTS = 10;

    /** What follows the number of remaining steps. */
    public String text() {
        int more = hosts.size() - NAMED_HOSTS;
        var names = more > 0
                ? String.join(", ", hosts.subList(0, NAMED_HOSTS)) + " and " + more + " more"
                : String.join(", ", hosts);
        var open = unverified.stream()
                .findFirst()
                .map(step -> " (" + unverified.size() + " may be partly applied"
                        + (unverified.size() == 1 ? ": \"" : ", such as \"") + step.title() + "\" on " + step.host()
                        + ")");
        return Shown.visible(open.orElse("")) + (hosts.isEmpty() ? "" : "; changes were sent to " + names);
    }
}
