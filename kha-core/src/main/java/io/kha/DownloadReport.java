package io.kha;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.kha.internal.util.Shown;
import java.util.List;

/**
 * What {@link Bundle#probe(Cluster)} has found. Its texts are for people, and have no secret.
 *
 * @param found a line for each binary, image, chart and manifest that is available
 * @param failures what is not available, each with the reason and what to do
 * @param diagnostics the failures and then the warnings, with their codes
 */
public record DownloadReport(List<String> found, List<String> failures, List<Diagnostic> diagnostics)
        implements JsonDocument {
    public DownloadReport {
        found = List.copyOf(found);
        failures = List.copyOf(failures);
        diagnostics = List.copyOf(diagnostics);
    }

    /** Returns whether nothing has failed. */
    @JsonProperty
    public boolean passed() {
        return failures.isEmpty();
    }

    /** What could not be tried or is odd, and does not stop a build. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public List<Diagnostic> warnings() {
        return diagnostics.stream()
                .filter(it -> it.severity() == Diagnostic.Severity.WARNING)
                .toList();
    }

    /** Returns the report for a person. */
    @Override
    public String toString() {
        var text = new StringBuilder();
        Shown.section(text, "Found", found());
        Shown.section(text, "Warnings", warnings().stream().map(String::valueOf).toList());
        Shown.section(
                text,
                "Failures",
                failures().stream()
                        .map(each -> "- " + each.replace("\n", "\n    "))
                        .toList());
        text.append(passed() ? "\nAll downloads work.\n" : "\nNot all downloads work.\n");
        return text.toString().stripLeading();
    }
}
