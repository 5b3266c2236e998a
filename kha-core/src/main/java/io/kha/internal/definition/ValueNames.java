package io.kha.internal.definition;

import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import java.util.List;

/** Describes values in messages. */
final class ValueNames {
    private ValueNames() {}

    /** Whether a text may have a private key, which no message repeats. */
    static boolean isPem(String text) {
        return text.contains("-----BEGIN");
    }

    /** Returns the names as {@code a, b or c}. */
    static String or(List<String> names) {
        int last = names.size() - 1;
        return last < 1 ? String.join("", names) : String.join(", ", names.subList(0, last)) + " or " + names.get(last);
    }

    /** Returns a short description of a value. */
    static String what(Value value) {
        return switch (value) {
            case Value.Scalar scalar when scalar.isEmpty() -> "nothing";
            case Value.Scalar scalar ->
                isPem(scalar.text()) ? "a certificate or key" : Shown.quoted(SecretRule.masked(scalar.text()));
            case Value.Items _ -> "a list";
            case Value.Fields _ -> "a mapping";
        };
    }
}
