package io.kha.internal.definition;

import io.kha.Diagnostic;
import io.kha.Problem;
import io.kha.internal.checks.KubeletFieldsCheck;

/** A problem of a document: with its position as data, and with its position in words. */
public record Located(Diagnostic diagnostic, Problem problem) {
    /** As a plan would judge it. */
    public Located strict() {
        return new Located(KubeletFieldsCheck.strict(diagnostic), KubeletFieldsCheck.strict(problem));
    }
}
