package io.kha.internal.engine;

import io.kha.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The findings of a report. Where one cause keeps several checks from reading, its finding stands once and names the other checks. */
final class OneCause {
    /** The API gives the same status for every path, with a message that names the path. */
    private static final Pattern REFUSED = Pattern.compile("GET \\S+ answered (\\d+)");

    private record Told(Finding finding, Set<String> hindered) {}

    private final List<Told> all = new ArrayList<>();
    private final Map<String, Told> byCause = new LinkedHashMap<>();

    /** Adds what a check has found. */
    void add(Finding finding) {
        var refused = REFUSED.matcher(finding.what());
        if (refused.lookingAt()) {
            add("status " + refused.group(1), finding);
        } else {
            all.add(new Told(finding, Set.of()));
        }
    }

    /** Adds a finding, unless one of the same cause is there. */
    void add(String cause, Finding finding) {
        var first = byCause.get(cause);
        if (first == null) {
            byCause.put(cause, new Told(finding, new LinkedHashSet<>()));
            all.add(byCause.get(cause));
        } else if (!first.finding().check().equals(finding.check())) {
            first.hindered().add(finding.check());
        }
    }

    List<Finding> findings() {
        return all.stream().map(OneCause::finding).toList();
    }

    private static Finding finding(Told told) {
        var first = told.finding();
        var also = "; so these checks could not be made: " + String.join(", ", told.hindered());
        return told.hindered().isEmpty()
                ? first
                : new Finding(first.severity(), first.check(), first.host(), first.what() + also, first.remedy());
    }
}
