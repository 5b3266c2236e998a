package io.kha.internal.bundle;

import io.kha.ErrorCode;
import io.kha.KhaException;
import java.util.List;
import java.util.stream.Collectors;

/** Reports all problems of a bundle at once. */
final class Problems {
    private Problems() {}

    static void requireNone(ErrorCode code, String head, List<String> problems) {
        if (!problems.isEmpty()) {
            throw code.exception(listed(head, problems));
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
}
