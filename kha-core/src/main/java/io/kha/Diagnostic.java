package io.kha;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link Problem}, {@link Failure} or {@link Finding} with its {@link ErrorCode}, for programs to act on. Immutable. */
public final class Diagnostic implements JsonDocument {
    private final ErrorCode code;
    private final Problem problem;
    private final Position position;

    private record Position(String source, int line, int column) {}

    private Diagnostic(ErrorCode code, Problem problem, Position position) {
        this.code = Objects.requireNonNull(code, "code");
        this.problem = Objects.requireNonNull(problem, "problem");
        this.position = position;
    }

    /** Returns a problem with its code. */
    public static Diagnostic of(ErrorCode code, Problem problem) {
        return new Diagnostic(code, problem, new Position("", 0, 0));
    }

    /** Returns this diagnostic at a position in a text. An empty source and the number 0 stand for what is not known. */
    public Diagnostic at(String source, int line, int column) {
        return new Diagnostic(code, problem, new Position(source, line, column));
    }

    Diagnostic withCode(ErrorCode other) {
        return new Diagnostic(other, problem, position);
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
                && position.equals(it.position);
    }

    @Override
    public int hashCode() {
        return Objects.hash(code, problem, position);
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
