package io.kha;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown by {@link Outcome#orThrow()} and {@link Report#orThrow()} when the plan was not fully applied or the cluster is not healthy. */
public final class RunFailedException extends KhaException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable Outcome outcome;
    private final transient @Nullable Report report;

    RunFailedException(Outcome outcome) {
        super(outcome.diagnostics(), outcome.toString(), null);
        this.outcome = outcome;
        this.report = null;
    }

    RunFailedException(Report report) {
        super(report.diagnostics(), report.toString(), null);
        this.outcome = null;
        this.report = report;
    }

    RunFailedException(List<Diagnostic> diagnostics, String message) {
        super(diagnostics, message, null);
        this.outcome = null;
        this.report = null;
    }

    /** How the apply ended, with the remaining plan; empty unless {@link Outcome#orThrow()} threw this. */
    public Optional<Outcome> outcome() {
        return Optional.ofNullable(outcome);
    }

    /** The report; empty unless {@link Report#orThrow()} threw this. */
    public Optional<Report> report() {
        return Optional.ofNullable(report);
    }
}
