package io.kha.internal.step;

import io.kha.Loss;
import io.kha.internal.util.YamlDocuments;
import io.kha.step.Step;
import io.kha.transport.Op;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Destroying is the default: an operation of kha's own steps that can delete or overwrite counts as a loss, unless the step's {@link
 * Declaration} says why it is none. The resource {@code harmless.yaml} has the reasons that several steps share.
 *
 * @param steps the ids of the steps for which the reason holds; empty for all
 * @param op an operation as {@link #touched} gives it, with {@code *} for any text
 */
public record Harmless(String why, List<String> steps, String op, Pattern pattern) {
    static final List<Harmless> ALL = read();

    /** Snapshots and the copies of a host's own files cannot be made again, so no {@code *} stands for these names. */
    private static final List<String> PROTECTED = List.of("/var/lib/kha/backups", "/var/lib/kha/originals");

    /** The reason of a step that looks at what it touches, and names a loss whenever there is one. */
    static final String NAMED = "named";

    /** What a step's operations on a host may destroy without a reason. Users' steps are not asked for one. */
    public static List<Loss> unexplained(Step step, String host, List<Op> ops) {
        if (!isOwn(step)) {
            return List.of();
        }
        return StepId.behind(step.id()).stream()
                .flatMap(id -> ops.stream()
                        .flatMap(op -> touched(op).stream())
                        .filter(op -> ALL.stream()
                                .filter(reason -> step instanceof Destructive || !reason.why.equals(NAMED))
                                .noneMatch(reason -> reason.covers(id.id(), op))))
                .distinct()
                .map(op -> Loss.of(
                        Loss.UNEXPLAINED,
                        host,
                        op,
                        step.id(),
                        "this operation can delete or overwrite something, and the step " + step.id()
                                + " does not say what is lost. Check it in the plan's diff"))
                .toList();
    }

    /** Whether a step or check is kha's. A user's step may wrap one and have its id. */
    public static boolean isOwn(Object step) {
        return Stream.of("io.kha.internal.", "io.kha.k8s.internal.")
                .anyMatch(step.getClass().getName()::startsWith);
    }

    boolean covers(String step, String done) {
        return (steps.isEmpty() || steps.contains(step))
                && pattern.matcher(done).matches()
                && PROTECTED.stream().allMatch(path -> op.contains(path) || !done.contains(" " + path));
    }

    /** A verb and what it is done to; empty for an operation that can neither delete nor overwrite. */
    private static Optional<String> touched(Op op) {
        return switch (op) {
            case Op.Await _, Op.AwaitCondition _, Op.AwaitGate _, Op.MakeDirectory _, Op.Unit _, Op.LoadModule _ ->
                Optional.empty();
            case Op.WriteFile write -> Optional.of("write " + write.path());
            case Op.Exec exec -> {
                var command = String.join(" ", exec.argv());
                yield Optional.of(
                        command.startsWith("bash -s ") ? "script " + exec.argv().get(2) : "run " + command);
            }
            case Op.Api api -> {
                var path = api.path().replaceFirst("\\?.*", "");
                yield api.method().equals("POST") && !path.endsWith("/eviction")
                        ? Optional.empty()
                        : Optional.of((api.method().matches("PUT|PATCH") ? "patch " : "delete ") + path);
            }
            case Op.Remove(var path) -> Optional.of("remove " + path);
            case Op.Sysctl sysctl -> Optional.of("sysctl " + sysctl.key());
            case Op.RunContainer(var spec) -> Optional.of("container " + spec.name());
            case Op.Install _ -> Optional.of("packages " + op.describe());
            case Op.LoadImages _ -> Optional.of("images " + op.describe());
        };
    }

    private static List<Harmless> read() {
        try (var in = Objects.requireNonNull(Harmless.class.getResourceAsStream("harmless.yaml"))) {
            var entries = (List<?>) YamlDocuments.read(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .getFirst();
            var shared = entries.stream()
                    .map(entry -> (Map<?, ?>) entry)
                    .flatMap(it -> of(String.valueOf(it.get("why")), texts(it, "steps"), texts(it, "ops")));
            var own = Stream.of(StepId.values())
                    .flatMap(step -> step.declared().reasons().stream()
                            .flatMap(it -> of(it.why(), List.of(step.id()), it.ops())));
            return Stream.concat(shared, own).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Harmless> of(String why, List<String> steps, List<String> ops) {
        return ops.stream().map(op -> {
            var pattern = Pattern.compile(Pattern.quote(op).replace("*", "\\E.*\\Q"), Pattern.DOTALL);
            return new Harmless(why, steps, op, pattern);
        });
    }

    private static List<String> texts(Map<?, ?> entry, String key) {
        return entry.get(key) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }
}
