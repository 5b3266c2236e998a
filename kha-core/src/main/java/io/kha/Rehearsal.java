package io.kha;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What {@link Kha#rehearse} has found. Immutable.
 *
 * @param host the name of the master that ran the rehearsal; empty if the backup failed before that
 * @param taken when the backup was made; empty if its file cannot be read
 * @param begun when the rehearsal began
 * @param took the time of the whole rehearsal
 * @param kinds how many kinds were read, also those without objects
 * @param objects how many objects were read
 * @param counts the objects by kind, such as {@code deployments.apps}. Of more than about 70 kinds with objects, only the most numerous
 * @param decrypted whether one of the backup's first 20 Secrets is encrypted, and all Secrets were read
 * @param failures what is wrong with the backup
 * @param warnings what was not tried, and what a restore would need
 */
public record Rehearsal(
        @OptionalKey Optional<String> host,
        @OptionalKey Optional<Instant> taken,
        Instant begun,
        Duration took,
        int kinds,
        long objects,
        Map<String, Long> counts,
        boolean decrypted,
        List<String> failures,
        List<String> warnings)
        implements JsonDocument {
    public Rehearsal {
        counts = Collections.unmodifiableMap(new TreeMap<>(counts));
        failures = List.copyOf(failures);
        warnings = List.copyOf(warnings);
    }

    /** Whether nothing is wrong with the backup. */
    @JsonProperty
    public boolean passed() {
        return failures.isEmpty();
    }

    /** The failures and then the warnings, all with the code {@link ErrorCode#BACKUP_PROBLEM}. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public List<Diagnostic> diagnostics() {
        var code = ErrorCode.BACKUP_PROBLEM;
        return Stream.concat(
                        failures.stream().map(it -> code.error("", it, "")),
                        warnings.stream()
                                .map(it -> Diagnostic.warning("", it, "").withCode(code)))
                .toList();
    }

    /** How old the backup was when the rehearsal began. */
    public Optional<Duration> age() {
        return taken.map(time -> Duration.between(time, begun));
    }

    @JsonProperty
    private long seconds() {
        return took.toSeconds();
    }

    @JsonProperty
    @OptionalKey
    private Optional<Long> ageSeconds() {
        return age().map(Duration::toSeconds);
    }

    @Override
    public String toString() {
        var lines = new ArrayList<String>();
        lines.add("The rehearsal " + (passed() ? "passed" : "failed")
                + host.map(name -> " on " + name).orElse("") + " after " + took.toSeconds() + " s.");
        Messages.of(diagnostics()).lines().forEach(lines::add);
        age().ifPresent(age ->
                lines.add("The backup is from " + taken.orElseThrow().truncatedTo(ChronoUnit.SECONDS) + ", "
                        + age.toHours() + " h " + age.toMinutesPart() + " min ago."));
        if (counts.containsKey("secrets")) {
            lines.add(
                    decrypted ? "Its Secrets were decrypted." : "No encrypted Secret was found, so no key was tried.");
        }
        if (kinds > 0) {
            lines.add("Read " + objects + " objects of " + kinds + " kinds:");
            counts.forEach((kind, count) -> lines.add(String.format(Locale.ROOT, "%8d %s", count, kind)));
        }
        return String.join("\n", lines);
    }
}
