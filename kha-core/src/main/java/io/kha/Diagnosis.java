package io.kha;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Path;
import java.util.List;

/**
 * The result of {@link Kha#diagnose}. Immutable.
 *
 * @param file the archive
 * @param report what {@link Kha#verify} finds
 * @param missing what the archive lacks and why, such as a host that does not answer
 */
public record Diagnosis(Path file, Report report, List<String> missing) implements JsonDocument {
    public Diagnosis {
        missing = List.copyOf(missing);
    }

    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    private List<Report.Finding> findings() {
        return report.briefFindings();
    }

    /** Returns the archive's path, what it lacks, and the findings. */
    @Override
    public String toString() {
        var text = new StringBuilder("wrote " + file);
        missing.forEach(what -> text.append("\n  missing: ").append(what));
        return text.append('\n').append(report).toString();
    }
}
