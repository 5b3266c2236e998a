package io.kha;

import io.kha.internal.util.Diagnostics;
import java.util.List;

/** Thrown when the definition of a cluster has errors. Contains all of them, each with its remedy. */
public final class InvalidClusterException extends KhaException {
    private static final long serialVersionUID = 1L;

    private final transient List<Diagnostic> problems;

    /** Creates an exception for the cluster of this name, which is shown as given. */
    public InvalidClusterException(String cluster, List<Diagnostic> problems) {
        this(Diagnostics.all(ErrorCode.INVALID_DEFINITION, problems), "cluster \"" + cluster + "\"");
    }

    InvalidClusterException(List<Diagnostic> errors, String what) {
        this(errors, errors, what);
    }

    /** The problems of a document have their positions in words. */
    InvalidClusterException(List<Diagnostic> errors, List<Diagnostic> problems, String what) {
        super(errors, what + " is not valid", listed(what + " is not valid", problems), null);
        this.problems = problems;
    }

    /** Throws an exception with the errors among some problems, if there are any. */
    static void throwIfInvalid(String what, List<Diagnostic> problems) {
        var errors = Diagnostics.errors(Diagnostics.all(ErrorCode.INVALID_DEFINITION, problems));
        if (!errors.isEmpty()) {
            throw new InvalidClusterException(errors, what);
        }
    }

    /** Returns the errors, in the order of the cluster's settings, or of the document's lines. */
    public List<Diagnostic> problems() {
        return problems;
    }
}
