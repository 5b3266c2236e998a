package io.kha.internal.document;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Problem;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** A {@link Diagnostic} in a saved plan. Format 4 has only the first six fields, and earlier ones the first four. */
public record SavedProblem(
        Problem.Severity severity,
        String where,
        String what,
        String remedy,
        String code,
        boolean retryable,
        String headline,
        List<String> details,
        List<String> hosts,
        List<SavedFix> remedies) {
    public record SavedFix(String text, List<String> lines, List<SavedAction> actions) {
        Fix read() {
            return Fix.of(
                            text,
                            actions.stream()
                                    .map(it -> Fix.Action.of(it.kind, it.id, it.hosts, it.arguments))
                                    .toList())
                    .withLines(lines);
        }
    }

    public record SavedAction(String kind, String id, List<String> hosts, Map<String, String> arguments) {}

    public static SavedProblem of(Diagnostic it) {
        ObjectNode fields = JsonTrees.JSON.valueToTree(it.toMap());
        return JsonTrees.JSON.convertValue(fields.remove(List.of("source", "line", "column")), SavedProblem.class);
    }

    /** The fields that came after a format, whose readers reject them. */
    static List<String> lacking(int format) {
        var later = List.of("headline", "details", "hosts", "remedies");
        return format >= 5 ? List.of() : format == 4 ? later : Lists.concat(later, List.of("code", "retryable"));
    }

    /** Adds the fields that an earlier version did not write. */
    static void complete(ObjectNode fields) {
        if (!fields.has("code")) {
            fields.put("code", ErrorCode.UNKNOWN.id()).put("retryable", false);
        }
        if (!fields.has("headline")) {
            fields.put("headline", "");
            List.of("details", "hosts", "remedies").forEach(fields::putArray);
        }
    }

    public Diagnostic read() {
        var plain = Diagnostics.of(new Problem(severity, where, what, remedy), ErrorCode.of(code))
                .withHosts(hosts);
        var it = details.isEmpty() ? plain : plain.withText(what, headline, details);
        return remedies.isEmpty()
                ? it
                : it.withRemedies(remedy, remedies.stream().map(SavedFix::read).toList());
    }
}
