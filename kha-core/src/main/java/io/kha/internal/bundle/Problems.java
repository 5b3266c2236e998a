package io.kha.internal.bundle;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import java.util.List;
import java.util.stream.Collectors;

/** Reports all problems of a bundle at once. */
final class Problems {
    private Problems() {}

    static void requireNone(ErrorCode code, String head, String remedy, List<String> problems) {
        if (!problems.isEmpty()) {
            var message = listed(remedy.isEmpty() ? head : head + "; " + remedy, problems);
            throw KhaException.about(error(code, head, remedy, problems), message, null);
        }
    }

    static String listed(String head, List<String> problems) {
        return problems.stream()
                .map(problem -> "\n  - " + problem.replace("\n", "\n    "))
                .distinct()
                .collect(Collectors.joining("", head + ":", ""));
    }

    static List<String> messages(List<KhaException> all) {
        return all.stream()
                .map(it -> String.valueOf(it.getMessage()))
                .distinct()
                .toList();
    }

    static Diagnostic error(ErrorCode code, String head, String remedy, List<String> problems) {
        var details = problems.stream().distinct().flatMap(String::lines).toList();
        return Diagnostic.error("", head, remedy).withCode(code).withText(head, details);
    }
}
