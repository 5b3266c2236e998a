package io.kha.internal.step;

import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The command's form of a setter that a script prints. The script cannot print that itself: operations are the same for both wordings. */
public enum Advice implements CommandNote {
    IGNORE_PREFLIGHT("(?<=\\[ERROR )[\\w./-]+(?=])"),
    LARGER_QUOTA("(?<=quota-backend-bytes=)\\d+");

    private final Pattern value;

    Advice(String value) {
        this.value = Pattern.compile(value);
    }

    /** What follows the remedy of a failure with this output. */
    public Optional<String> after(String output, Wording wording) {
        var found = value.matcher(output).results().map(MatchResult::group).distinct();
        if (wording == Wording.JAVA) {
            return Optional.empty();
        }
        return this == LARGER_QUOTA
                ? found.findFirst().map(it -> " (" + Remedy.ETCD_FLAG.in(wording, "", "quota-backend-bytes", it) + ")")
                : found.reduce((some, next) -> some + ", " + next)
                        .map(checks -> ", or add to the definition " + Remedy.IGNORE_PREFLIGHT.in(wording, checks));
    }
}
