package io.kha.internal.bundle;

import io.kha.ErrorCode;
import java.util.List;
import java.util.stream.Collectors;

/** Reports all problems of a bundle at once. */
final class Problems {
    private Problems() {}

    static void requireNone(ErrorCode code, String head, List<String> problems) {
        if (!problems.isEmpty()) {
            throw code.exception(problems.stream()
                    .map(problem -> "\n  - " + problem.replace("\n", "\n    "))
                    .distinct()
                    .collect(Collectors.joining("", head + ":", "")));
        }
    }
}
