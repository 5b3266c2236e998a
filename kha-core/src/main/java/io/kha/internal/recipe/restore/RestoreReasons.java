package io.kha.internal.recipe.restore;

import io.kha.step.Decision;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the reasons of one refusal. Advice that wipes hosts is held back until nothing else is in the way. Not thread-safe. */
final class RestoreReasons {
    private final List<String> reasons = new ArrayList<>();
    private final Set<String> harmless = new LinkedHashSet<>();
    private final Set<String> wiping = new LinkedHashSet<>();

    void add(String reason, String remedy) {
        reasons.add(reason);
        harmless.add(remedy);
    }

    /** Adds a reason whose remedy resets hosts. */
    void addWiping(String reason, String remedy) {
        reasons.add(reason);
        wiping.add(remedy);
    }

    private boolean advisesWiping() {
        return harmless.isEmpty() && !wiping.isEmpty();
    }

    Optional<Decision> refusal(String where, String summary) {
        if (reasons.isEmpty()) {
            return Optional.empty();
        }
        var remedy = advisesWiping()
                ? String.join("; ", wiping)
                : String.join("; ", harmless)
                        + (wiping.isEmpty()
                                ? ""
                                : ". Do not reset any host yet, because the next plan says how to continue");
        return Optional.of(Decision.refused(where, summary + ", because " + String.join("; and ", reasons), remedy));
    }
}
