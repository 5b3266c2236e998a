package io.kha.internal.model;

import io.kha.internal.step.Symptom;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;

/** A report's check ids. Report has no component for its other data, so that travels with this list. Immutable. */
public final class CheckIds extends AbstractList<String> implements RandomAccess {
    private final List<String> ids;
    private final String leaders;
    private final RootCauses causes;
    private final Optional<Verdict> verdict;
    private final List<Symptom> symptoms;

    /** Creates a list of ids with a line about leaders. */
    public CheckIds(
            List<String> ids, RootCauses causes, String leaders, Optional<Verdict> verdict, List<Symptom> symptoms) {
        this.symptoms = List.copyOf(symptoms);
        this.ids = List.copyOf(ids);
        this.leaders = leaders;
        this.causes = causes;
        this.verdict = verdict;
    }

    /** The line about leaders; empty if the list has none. */
    public static String leaders(List<String> ids) {
        return ids instanceof CheckIds own ? own.leaders : "";
    }

    /** Empty unless the list is that of a verification. */
    public static Optional<Verdict> verdict(List<String> ids) {
        return ids instanceof CheckIds own ? own.verdict : Optional.empty();
    }

    /** These have the codes of findings. Any other finding has its check's usual one. */
    public static List<Symptom> symptoms(List<String> ids) {
        return ids instanceof CheckIds own ? own.symptoms : List.of();
    }

    public static RootCauses causes(List<String> ids) {
        return ids instanceof CheckIds own ? own.causes : RootCauses.UNKNOWN;
    }

    @Override
    public String get(int index) {
        return ids.get(index);
    }

    @Override
    public int size() {
        return ids.size();
    }
}
