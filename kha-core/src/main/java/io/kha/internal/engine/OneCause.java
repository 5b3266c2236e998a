package io.kha.internal.engine;

import io.kha.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The findings of a report. A cause has one finding, which names the checks that it has hindered, and what else is wrong with a silent host. */
final class OneCause {
    /** The API gives the same status for every path, with a message that names the path. */
    private static final Pattern REFUSED = Pattern.compile("GET \\S+ answered (\\d+)");

    private record Told(Finding finding, Set<String> hindered, List<String> following) {}

    private final List<Told> all = new ArrayList<>();
    private final Map<String, Told> byCause = new LinkedHashMap<>();

    /** Adds what a check has found. */
    void add(Finding finding) {
        var refused = REFUSED.matcher(finding.what());
        var silent = byCause.get(finding.host());
        if (silent != null) {
            silent.following().add(finding.check() + " (" + finding.what() + ")");
        } else if (refused.lookingAt()) {
            add("status " + refused.group(1), finding);
        } else {
            all.add(new Told(finding, Set.of(), List.of()));
        }
    }

    /** Adds a finding, unless one of the same cause is there. For a host that does not answer, the cause is its name. */
    void add(String cause, Finding finding) {
        var first = byCause.get(cause);
        if (first == null) {
            byCause.put(cause, new Told(finding, new LinkedHashSet<>(), new ArrayList<>()));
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
        var what = first.what()
                + listed("; so these checks could not be made: ", told.hindered())
                + listed("; this may also explain what these checks found: ", told.following());
        return new Finding(first.severity(), first.check(), first.host(), what, first.remedy());
    }

    private static String listed(String before, Collection<String> all) {
        return all.isEmpty() ? "" : before + String.join(", ", all);
    }
}
