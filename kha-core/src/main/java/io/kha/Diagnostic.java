package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.kha.internal.document.Stored;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link Problem}, {@link Failure} or {@link Finding} with its {@link ErrorCode}, for programs to act on. Immutable. */
public final class Diagnostic implements JsonDocument {
    private final ErrorCode code;
    private final Problem problem;
    private final Position position;
    private final Parts parts;

    private record Parts(String headline, List<String> details, List<String> hosts, List<Fix> remedies) {}

    private record Position(String source, int line, int column) {}

    private Diagnostic(ErrorCode code, Problem problem, Position position, Parts parts) {
        this.code = Objects.requireNonNull(code, "code");
        this.problem = Objects.requireNonNull(problem, "problem");
        this.position = position;
        this.parts = parts;
    }

    /** Returns a problem with its code. */
    public static Diagnostic of(ErrorCode code, Problem problem) {
        var remedies = problem.remedy().isEmpty() ? List.<Fix>of() : List.of(Fix.of(problem.remedy(), List.of()));
        var parts = new Parts(problem.what(), List.of(), List.of(), remedies);
        return new Diagnostic(code, problem, new Position("", 0, 0), parts);
    }

    /**
     * Reads the result of {@link #toJson()}, also that of another version of kha. Unknown keys are ignored, and an unknown code becomes
     * {@link ErrorCode#UNKNOWN}.
     *
     * @throws KhaException if the text is not a diagnostic; the message says where
     */
    public static Diagnostic read(String json) {
        return from(Stored.parse("diagnostic", json));
    }

    /** The same as {@link #read} for the result of {@link #toMap()}, or for what a JSON library has parsed. Jackson calls this. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Diagnostic fromMap(Map<String, ?> map) {
        return from(Stored.of("diagnostic", map));
    }

    static Diagnostic from(Stored json) {
        var severity = json.at("severity").among(Problem.Severity.values());
        var what = json.at("what").text();
        var remedy = json.at("remedy").text();
        var code = ErrorCode.of(json.optional("code", Stored::text).orElse(""));
        var plain = of(code, new Problem(severity, json.at("where").text(), what, remedy));
        var source = json.optional("source", Stored::text).orElse("");
        var headline = json.optional("headline", Stored::text).orElse(what);
        var remedies = json.optional("remedies", it -> it.list(Fix::from)).orElse(plain.remedies());
        int line = json.at("line").count().orElse(0);
        return plain.at(source, line, json.at("column").count().orElse(0))
                .withText(what, headline, json.at("details").listOrEmpty(Stored::text))
                .withHosts(json.at("hosts").listOrEmpty(Stored::text))
                .withRemedies(remedy, remedies);
    }

    /** Returns this diagnostic at a position in a text. An empty source and the number 0 stand for what is not known. */
    public Diagnostic at(String source, int line, int column) {
        return new Diagnostic(code, problem, new Position(source, line, column), parts);
    }

    /** Returns this diagnostic with another code. */
    public Diagnostic withCode(ErrorCode other) {
        return new Diagnostic(other, problem, position, parts);
    }

    /** Returns this diagnostic with another severity and place. */
    public Diagnostic as(Problem.Severity severity, String where) {
        return new Diagnostic(code, new Problem(severity, where, what(), remedy()), position, parts);
    }

    /** Returns this diagnostic with another headline and other details, from which {@link #what()} follows. */
    public Diagnostic withText(String headline, List<String> details) {
        var what = details.isEmpty() ? headline : headline + ": " + String.join("; ", details);
        return withText(what, headline, details);
    }

    /** The same with a {@link #what()} that joins the headline and the details by other punctuation. */
    public Diagnostic withText(String what, String headline, List<String> details) {
        var shown = details.stream().map(Shown::visible).toList();
        return with(what, remedy(), new Parts(Shown.visible(headline), shown, hosts(), remedies()));
    }

    /** Returns this diagnostic about the hosts with these names. */
    public Diagnostic withHosts(List<String> hosts) {
        return with(what(), remedy(), new Parts(headline(), details(), List.copyOf(hosts), remedies()));
    }

    /** Returns this diagnostic with another {@link #remedy()}, and the same as data. */
    public Diagnostic withRemedies(String remedy, List<Fix> remedies) {
        return with(what(), remedy, new Parts(headline(), details(), hosts(), List.copyOf(remedies)));
    }

    /** Returns this diagnostic with secrets masked in its texts. Actions lose the arguments that the mask would change. */
    public Diagnostic redacted(UnaryOperator<String> mask) {
        var what = Shown.visible(mask.apply(what()));
        var inParts = withText(
                what, mask.apply(headline()), details().stream().map(mask).toList());
        // A secret may reach across parts, or be known only by the words before it.
        boolean safe = !details().isEmpty()
                && what.startsWith(inParts.headline())
                && inParts.details().stream().allMatch(what::contains);
        return (safe ? inParts : withText(what, List.of()))
                .withRemedies(
                        mask.apply(remedy()),
                        remedies().stream().map(it -> it.redacted(mask)).toList());
    }

    private Diagnostic with(String what, String remedy, Parts other) {
        return new Diagnostic(code, new Problem(severity(), where(), what, remedy), position, other);
    }

    /** The kind of problem. */
    public ErrorCode code() {
        return code;
    }

    /** Whether this is an error or a warning. */
    public Problem.Severity severity() {
        return problem.severity();
    }

    /** The host or setting; empty if the whole cluster or call is affected. */
    public String where() {
        return problem.where();
    }

    /** The problem in words, on one line. */
    public String what() {
        return problem.what();
    }

    /** What to do about the problem; empty if {@link #what()} says that too. */
    public String remedy() {
        return problem.remedy();
    }

    /** The main fact, with which {@link #what()} begins. */
    public String headline() {
        return parts.headline;
    }

    /** The other facts of {@link #what()}; may be empty. */
    public List<String> details() {
        return parts.details;
    }

    /** The names of the affected hosts; empty if the problem is not about particular hosts. */
    public List<String> hosts() {
        return parts.hosts;
    }

    /** The {@link #remedy()} as data: its alternatives, the least destructive first. */
    public List<Fix> remedies() {
        return parts.remedies;
    }

    /** The name of the file or text that has the problem. */
    public Optional<String> source() {
        return Optional.of(position.source).filter(it -> !it.isEmpty());
    }

    /** The line in the text, counted from 1. */
    public OptionalInt line() {
        return position.line > 0 ? OptionalInt.of(position.line) : OptionalInt.empty();
    }

    /** The column in the line, counted from 1. */
    public OptionalInt column() {
        return position.column > 0 ? OptionalInt.of(position.column) : OptionalInt.empty();
    }

    /** The severity and the words, without the code. */
    public Problem problem() {
        return problem;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Diagnostic it
                && code.equals(it.code)
                && problem.equals(it.problem)
                && position.equals(it.position)
                && parts.equals(it.parts);
    }

    @Override
    public int hashCode() {
        return Objects.hash(code, problem, position, parts);
    }

    /** Returns the code, where, what and remedy in one line. */
    @Override
    public String toString() {
        var at = position.line > 0
                ? source().map(it -> it + ":").orElse("") + position.line + ":" + position.column
                : "";
        return Stream.of(at, code.id(), where(), what(), remedy())
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(": "));
    }
}
