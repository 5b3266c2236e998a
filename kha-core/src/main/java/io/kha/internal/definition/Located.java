package io.kha.internal.definition;

import io.kha.Diagnostic;
import io.kha.internal.checks.KubeletFieldsCheck;

/** A problem of a document, and its place with the position in words. */
public record Located(Diagnostic diagnostic, String place) {
    /** Returns the problem with its position only in words, as the message of an exception has it. */
    public Diagnostic atPlace() {
        return diagnostic.as(diagnostic.severity(), place).at("", 0, 0);
    }

    /** As a plan would judge it. */
    public Located strict() {
        return new Located(KubeletFieldsCheck.strict(diagnostic), place);
    }
}
