package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.transport.CommandAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One problem: a mistake in a definition, a plan's error or warning, a check's finding, or the failure of a step. Programs act on its
 * code and remedies; people read its texts, in which control characters are escaped and secrets are masked.
 *
 * @param code the kind of problem
 * @param severity whether this is an error or a warning
 * @param where the host or setting; empty if the whole cluster or call is affected
 * @param what the problem in words, on one line
 * @param remedy what to do about the problem; empty if {@code what} says that too
 * @param source the name of the file or text that has the problem
 * @param line the line in that text, counted from 1
 * @param column the column in that line, counted from 1
 * @param headline the main fact, with which {@code what} begins
 * @param details the other facts of {@code what}
 * @param hosts the names of the affected hosts; empty if the problem is not about particular hosts
 * @param remedies the remedy as data: its alternatives, the least destructive first
 * @param check the id of the check that found the problem; empty unless this is a finding of a {@link Report}
 * @param step the id of the step that failed; empty unless this is the failure of an apply
 * @param operation the operation of that step that failed; empty if the step failed while reading
 * @param exit the exit status of that operation, or -1 if there is none
 * @param output the last lines of the operation's output, or kha's own message if there is no operation
 */
public record Diagnostic(
        ErrorCode code,
        Severity severity,
        String where,
        String what,
        String remedy,
        Optional<String> source,
        OptionalInt line,
        OptionalInt column,
        String headline,
        List<String> details,
        List<String> hosts,
        List<Fix> remedies,
        @OptionalKey String check,
        @JsonIgnore String step,
        @JsonIgnore String operation,
        @JsonIgnore int exit,
        @JsonIgnore String output)
        implements JsonDocument {
    /** How bad a problem is. */
    public enum Severity {
        /** Something cannot be done, does not work, or would not survive the next failure. */
        ERROR,
        /** The work can go on, but something is risky or differs from what is expected. */
        WARNING
    }

    public Diagnostic {
        Objects.requireNonNull(code, "code");
        Objects.requireNonNull(severity, "severity");
        where = Shown.visible(Objects.requireNonNull(where, "where"));
        what = Shown.visible(Objects.requireNonNull(what, "what"));
        remedy = Shown.visible(Objects.requireNonNull(remedy, "remedy"));
        headline = Shown.visible(headline);
        details = details.stream().map(Shown::visible).toList();
        hosts = List.copyOf(hosts);
        remedies = List.copyOf(remedies);
        check = Shown.visible(check);
        step = Shown.visible(step);
        operation = Shown.visible(operation);
        output = Shown.lines(output);
    }

    /** Returns a problem with the code {@link ErrorCode#UNKNOWN}, which a plan or a report replaces. */
    public static Diagnostic of(Severity severity, String where, String what, String remedy) {
        var it = new Components();
        it.severity = severity;
        it.where = where;
        it.what = Objects.requireNonNull(what, "what");
        it.headline = what;
        it.remedy = Objects.requireNonNull(remedy, "remedy");
        it.remedies = remedy.isEmpty() ? List.of() : List.of(Fix.of(remedy, List.of()));
        return it.build();
    }

    /** Returns an error; see {@link #of}. */
    public static Diagnostic error(String where, String what, String remedy) {
        return of(Severity.ERROR, where, what, remedy);
    }

    /** Returns a warning; see {@link #of}. */
    public static Diagnostic warning(String where, String what, String remedy) {
        return of(Severity.WARNING, where, what, remedy);
    }

    /** Returns what a check has found on a host, or in the whole cluster if the host's name is empty. */
    public static Diagnostic finding(Severity severity, String check, String host, String what, String remedy) {
        return of(severity, host, what, remedy).withCheck(check);
    }

    /**
     * Reads the result of {@link #toJson()}, also that of another version of kha, or an entry of a result's {@code findings}, {@code
     * problems} or {@code failure}. Unknown keys are ignored, and an unknown code becomes {@link ErrorCode#UNKNOWN}.
     *
     * @throws KhaException if the text is not a diagnostic; the message says where. Also if it is larger than an eighth of the JVM's maximum
     *     heap, or has too many values for that heap
     */
    public static Diagnostic read(String json) {
        return StoredDiagnostic.read(StoredJson.parse("diagnostic", json));
    }

    /** The same as {@link #read} for the result of {@link #toMap()}, or for what a JSON library has parsed. Jackson calls this. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Diagnostic fromMap(Map<String, ?> map) {
        return StoredDiagnostic.read(StoredJson.of("diagnostic", map));
    }

    @JsonProperty
    private boolean retryable() {
        return code.retryable();
    }

    /** The keys that only the failure of a step has. */
    private record FailureKeys(String step, String operation, int exit, String output) {}

    @JsonProperty
    @JsonUnwrapped
    private @Nullable FailureKeys failureKeys() {
        return step.isEmpty() ? null : new FailureKeys(step, operation, exit, output);
    }

    /** The host of a finding or a failure, or else the first of {@link #hosts()}; empty if there is none. */
    public String host() {
        return check.isEmpty() && step.isEmpty() ? hosts.stream().findFirst().orElse("") : where;
    }

    /** Returns whether the severity is {@link Severity#ERROR}. */
    public boolean isError() {
        return severity == Severity.ERROR;
    }

    /** Returns the problem and its remedy for a person. That of a step's failure has several lines, with the operation's output. */
    public String message() {
        if (step.isEmpty()) {
            return joined(place(), what, remedy);
        }
        var status = " (exit status " + exit + (exit == CommandAnswer.NO_TIME ? ": timed out or killed)" : ")");
        return joined(step + " failed on " + where, operation)
                + (exit < 0 ? "" : status)
                + output.strip().lines().map(it -> "\n    " + it).collect(Collectors.joining())
                + "\n  what to do: " + remedy;
    }

    /** Returns this diagnostic at a position in a text. An empty source and the number 0 stand for what is not known. */
    public Diagnostic at(String source, int line, int column) {
        return with(it -> {
            it.source = source.isEmpty() ? Optional.empty() : Optional.of(source);
            it.line = line > 0 ? OptionalInt.of(line) : OptionalInt.empty();
            it.column = column > 0 ? OptionalInt.of(column) : OptionalInt.empty();
        });
    }

    /** Returns this diagnostic with another code. */
    public Diagnostic withCode(ErrorCode other) {
        return with(it -> it.code = other);
    }

    /** Returns this diagnostic as a finding of the check with this id. */
    public Diagnostic withCheck(String id) {
        return with(it -> it.check = id);
    }

    /** Returns this diagnostic as the failure of a step. */
    public Diagnostic withFailure(String step, String operation, int exit, String output) {
        return with(it -> {
            it.step = step;
            it.operation = operation;
            it.exit = exit;
            it.output = output;
        });
    }

    /** Returns this diagnostic with another severity and place. */
    public Diagnostic as(Severity severity, String where) {
        return with(it -> {
            it.severity = severity;
            it.where = where;
        });
    }

    /** Returns this diagnostic with another headline and other details, from which {@link #what()} follows. */
    public Diagnostic withText(String headline, List<String> details) {
        return withText(details.isEmpty() ? headline : headline + ": " + String.join("; ", details), headline, details);
    }

    /** The same with a {@link #what()} that joins the headline and the details by other punctuation. */
    public Diagnostic withText(String what, String headline, List<String> details) {
        return with(it -> {
            it.what = what;
            it.headline = headline;
            it.details = details;
        });
    }

    /**
     * Returns this diagnostic with one more detail, unless that is empty. In {@link #what()}, it follows the separator. After a comma, the
     * text continues the headline or the last detail instead, because each part is printed on a line of its own.
     */
    public Diagnostic withDetail(String separator, String detail) {
        var parts = new ArrayList<>(Lists.concat(List.of(headline), details));
        parts.add(separator.startsWith(",") ? parts.removeLast() + separator + detail : detail);
        return detail.isEmpty() ? this : withText(what + separator + detail, parts.removeFirst(), parts);
    }

    /** The same for a detail that {@link #what()} has in parentheses. */
    public Diagnostic withAside(String detail) {
        return detail.isEmpty() ? this : withText(what + " (" + detail + ")", headline, Lists.with(details, detail));
    }

    /** Returns this diagnostic about the hosts with these names. */
    public Diagnostic withHosts(List<String> names) {
        return with(it -> it.hosts = names);
    }

    /** Returns this diagnostic with another {@link #remedy()}, and the same as data. */
    public Diagnostic withRemedies(String remedy, List<Fix> remedies) {
        return with(it -> {
            it.remedy = remedy;
            it.remedies = remedies;
        });
    }

    /** Returns this diagnostic with secrets masked in its texts. Actions lose the arguments that the mask would change. */
    public Diagnostic redacted(UnaryOperator<String> mask) {
        var masked = Shown.visible(mask.apply(what));
        var inParts = withText(
                masked, mask.apply(headline), details.stream().map(mask).toList());
        // A secret may reach across parts, or be known only by the words before it.
        boolean safe = !details.isEmpty()
                && masked.startsWith(inParts.headline)
                && inParts.details.stream().allMatch(masked::contains);
        return (safe ? inParts : withText(masked, List.of())).with(it -> {
            it.remedy = mask.apply(remedy);
            it.remedies = remedies.stream().map(fix -> fix.redacted(mask)).toList();
            it.operation = operation.isEmpty() ? "" : mask.apply(operation);
            it.output = output.isEmpty() ? "" : mask.apply(output);
        });
    }

    /** Returns the {@link #message()}. That of a finding follows its severity and its check. */
    @Override
    public String toString() {
        return check.isEmpty() ? message() : joined((severity + " " + check + " " + where).strip(), what, remedy);
    }

    /** Returns {@link #where()} after the position in a text, if that is known. */
    private String place() {
        var position = line.isEmpty()
                ? ""
                : "line " + line.getAsInt() + (column.isEmpty() ? "" : ", column " + column.getAsInt());
        return Stream.of(line.isEmpty() ? "" : Shown.visible(source.orElse("")), position, where)
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(it -> !it.isEmpty()).collect(Collectors.joining(": "));
    }

    private Diagnostic with(Consumer<Components> change) {
        var it = new Components();
        it.code = code;
        it.severity = severity;
        it.where = where;
        it.what = what;
        it.remedy = remedy;
        it.source = source;
        it.line = line;
        it.column = column;
        it.headline = headline;
        it.details = details;
        it.hosts = hosts;
        it.remedies = remedies;
        it.check = check;
        it.step = step;
        it.operation = operation;
        it.exit = exit;
        it.output = output;
        change.accept(it);
        return it.build();
    }

    /** The components of a diagnostic that is being made, with their defaults. */
    private static final class Components {
        ErrorCode code = ErrorCode.UNKNOWN;
        Severity severity = Severity.ERROR;
        String where = "";
        String what = "";
        String remedy = "";
        Optional<String> source = Optional.empty();
        OptionalInt line = OptionalInt.empty();
        OptionalInt column = OptionalInt.empty();
        String headline = "";
        List<String> details = List.of();
        List<String> hosts = List.of();
        List<Fix> remedies = List.of();
        String check = "";
        String step = "";
        String operation = "";
        int exit = -1;
        String output = "";

        Diagnostic build() {
            return new Diagnostic(
                    code, severity, where, what, remedy, source, line, column, headline, details, hosts, remedies,
                    check, step, operation, exit, output);
        }
    }
}
