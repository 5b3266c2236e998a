package io.kha;

import io.kha.internal.model.GateJob;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Something that has to pass {@link Maintenance#beforeDrain(Gate...) before a node is drained} or {@link Maintenance#afterReturn(Gate...)
 * after it is back}. kha tries it until it passes or its time is over, so it must be safe to repeat. Immutable.
 */
@CheckReturnValue
public final class Gate extends Setting {
    /** What a gate does. */
    public enum Kind {
        COMMAND,
        JOB,
        CODE,
        PAUSE
    }

    /**
     * A gate in Java. It runs on kha's executor, perhaps for several nodes at once, and must not call the {@link Kha} that applies. Neither
     * the gate's timeout nor a {@link Cancellation} interrupts a call: the apply waits for it, so give whatever blocks a limit of its own.
     */
    @FunctionalInterface
    public interface Code {
        /** Returns if the gate passes. Otherwise throws an exception, whose message is the gate's output. */
        void check(Host node) throws Exception;
    }

    private Kind kind = Kind.PAUSE;
    private GivenManifest given = new GivenManifest("", "", "");
    private transient Optional<Code> code = Optional.empty();
    private Duration timeout = Duration.ofMinutes(10);

    private Gate() {}

    private static Gate of(Kind kind, String text) {
        return of(kind, new GivenManifest("", Objects.requireNonNull(text, "text"), ""));
    }

    private static Gate of(Kind kind, GivenManifest given) {
        return with(new Gate(), v -> {
            v.kind = kind;
            v.given = given;
        });
    }

    /** Passes when bash, as root on the node, ends this text with status 0. It gets {@code KHA_NODE}, {@code KHA_ROLE} and {@code KHA_POOL}. */
    public static Gate command(String command) {
        return of(Kind.COMMAND, command);
    }

    /** Passes when a copy of the Job in this file completes. Its containers get the same variables as a command. Reads the file now. */
    public static Gate job(Path manifest) {
        return of(Kind.JOB, GivenManifest.read(manifest));
    }

    /** The same for the text of a manifest. */
    public static Gate job(String manifest) {
        return of(Kind.JOB, GivenManifest.of(manifest));
    }

    /** Passes when the code returns. Plans and written definitions have only the name, and {@code equals} ignores the code. */
    public static Gate code(String name, Code code) {
        return with(of(Kind.CODE, name), v -> v.code = Optional.of(Objects.requireNonNull(code, "code")));
    }

    /** What a written definition has of a gate in Java. A plan that would have to run it is refused. */
    public static Gate withoutCode(String name) {
        return of(Kind.CODE, name);
    }

    /** Passes after this time, which is its {@link #timeout()}. */
    public static Gate pause(Duration time) {
        return of(Kind.PAUSE, "").timeout(time);
    }

    /** Sets for how long the gate is tried on each node. The default is ten minutes. A call of {@link Code} is not interrupted. */
    public Gate timeout(Duration time) {
        return with(this, v -> v.timeout = Objects.requireNonNull(time, "timeout"));
    }

    /** For how long the gate is tried on each node. */
    public Duration timeout() {
        return timeout;
    }

    /** What the gate does. */
    public Kind kind() {
        return kind;
    }

    /** The command, the Job's manifest or the code's name; empty for a pause. */
    public String text() {
        return given.text();
    }

    /** The file of the Job's manifest; empty if there is none. */
    public String source() {
        return given.source();
    }

    /** The code of a gate in Java. */
    public Optional<Code> code() {
        return code;
    }

    @Override
    void normalize() {
        given = new GivenManifest("", given.text(), "");
    }

    @Override
    String readError() {
        return given.trouble();
    }

    @Override
    public String toString() {
        return switch (kind) {
            case COMMAND ->
                "the command `"
                        + Shown.visible(SecretRule.masked(text().strip()).replace("\n", "\\n")) + "`";
            case JOB -> "the Job " + GateJob.of(text()).title();
            case CODE -> "the code " + Shown.quoted(text());
            case PAUSE -> "a pause of " + timeout.toSeconds() + " s";
        };
    }
}
