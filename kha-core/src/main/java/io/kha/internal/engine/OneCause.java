package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.step.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The findings of a report. A cause has one finding, which names the checks that it has hindered, and what else is wrong with a silent host. */
final class OneCause {
    private record Told(Finding finding, Set<String> hindered, List<Finding> following) {
        /** A host that kha cannot read has failed if other checks have seen it fail. */
        Finding explained() {
            var judged = following.stream().anyMatch(Finding::isFault) ? finding.as(Finding.Kind.NONE) : finding;
            var found = following.stream()
                    .map(it -> it.diagnostic().check() + " (" + it.diagnostic().what() + ")")
                    .toList();
            return judged.explaining(hindered.size(), listed("so these checks could not run: ", hindered))
                    .explaining(following.size(), listed("this may also explain what these checks found: ", found));
        }
    }

    private final List<Told> all = new ArrayList<>();
    private final Map<String, Told> byCause = new LinkedHashMap<>();

    /** Adds the finding that a check itself is at fault. */
    void add(Diagnostic finding) {
        add(new Finding(finding.withCode(ErrorCode.INVALID_RECIPE), Finding.Kind.UNREAD));
    }

    /** Adds what a check has found. */
    void add(Finding finding) {
        var it = finding.diagnostic();
        var silent = byCause.get(it.host());
        if (silent != null) {
            silent.following().add(finding);
        } else if (!finding.cause().isEmpty()) {
            add(finding.cause(), finding);
        } else {
            all.add(new Told(finding, Set.of(), List.of()));
        }
    }

    /** Adds a finding, unless one of the same cause is there. For a host that does not answer, the cause is its name. */
    void add(String cause, Finding finding) {
        var check = finding.diagnostic().check();
        var first = byCause.get(cause);
        if (first == null) {
            byCause.put(cause, new Told(finding, new LinkedHashSet<>(), new ArrayList<>()));
            all.add(byCause.get(cause));
        } else if (!first.finding().diagnostic().check().equals(check)) {
            first.hindered().add(check);
        }
    }

    /** Counts whatever has one cause from now on as a consequence of another, which has its finding already. */
    void derive(String cause, String from) {
        byCause.put(cause, Objects.requireNonNull(byCause.get(from)));
    }

    List<Finding> classified() {
        return all.stream().map(Told::explained).toList();
    }

    private static String listed(String before, Collection<String> all) {
        return all.isEmpty() ? "" : before + String.join(", ", all);
    }
}
