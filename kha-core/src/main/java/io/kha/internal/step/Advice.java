package io.kha.internal.step;

import io.kha.Wording;
import io.kha.internal.remedy.Remedies;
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
    public Optional<Remedies> after(String output, Wording wording) {
        var found = value.matcher(output)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var checks = Remedy.IGNORE_PREFLIGHT
                .mention(String.join(", ", found))
                .and(Remedy.IGNORE_PREFLIGHT.of(found).as(""));
        var remedy = this == LARGER_QUOTA
                ? Remedies.of(" (", Remedy.ETCD_FLAG.of("", "quota-backend-bytes", found.getFirst()), ")")
                : Remedies.alternative(", ", "or add to the definition ", checks);
        return Optional.of(wording == Wording.JAVA ? remedy.as("") : remedy);
    }
}
