package io.kha.internal.recipe.restore;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the reasons of one refusal. Advice that wipes hosts is held back until nothing else is in the way. Not thread-safe. */
final class RestoreReasons {
    private final List<String> reasons = new ArrayList<>();
    private final Set<Remedies> harmless = new LinkedHashSet<>();
    private final Set<Remedies> wiping = new LinkedHashSet<>();

    void add(String reason, String remedy) {
        add(reason, Remedies.manual(remedy));
    }

    void add(String reason, Remedies remedy) {
        reasons.add(reason);
        harmless.add(remedy);
    }

    /** Adds a reason whose remedy resets hosts. */
    void addWiping(String reason, Remedies remedy) {
        reasons.add(reason);
        wiping.add(remedy);
    }

    private boolean advisesWiping() {
        return harmless.isEmpty() && !wiping.isEmpty();
    }

    Optional<Decision> refusal(Fleet fleet, String where, String summary) {
        if (reasons.isEmpty()) {
            return Optional.empty();
        }
        // Every reason has to go, so these are no alternatives.
        var remedy = (advisesWiping() ? wiping : harmless)
                .stream().reduce((first, next) -> first.and("; ", next)).orElseThrow();
        if (!advisesWiping() && !wiping.isEmpty()) {
            remedy = remedy.and(". Do not reset any host yet, because the next plan says how to continue");
        }
        return Optional.of(
                Reported.refused(fleet, where, summary + ", because " + String.join("; and ", reasons), remedy));
    }
}
