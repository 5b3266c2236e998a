package io.kha.internal.document;

import io.kha.Report;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The cause of a refusal that is shown as the report behind it, so that the root cause comes first. */
public final class Unhealthy extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient @Nullable Report report;

    public Unhealthy(String verdict, Report report) {
        super(verdict);
        this.report = report;
    }

    /** Empty after Java serialization. */
    public Optional<Report> report() {
        return Optional.ofNullable(report);
    }
}
