package io.kha.step;

import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.model.ReadName;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by {@link Seen#get} if there is no answer, so that a missing answer is never mistaken for "absent". Steps should not catch it. kha
 * then reads what is missing, waits for earlier steps to be applied, or reports what cannot be read.
 */
public final class UnknownRead extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why there is no answer. */
    public enum Why {
        /** Not read yet. */
        UNASKED,
        /** An earlier step of the plan will change the answer. */
        UNSETTLED,
        /** The host does not answer. */
        UNREACHABLE,
        /** The host answered other reads, but not this one. */
        UNANSWERED,
        /** The file has {@link Read.File#LIMIT} bytes or more, so its content is not read. */
        TOO_LARGE
    }

    private final transient Host host;
    private final transient Read<?> read;
    private final transient List<Read<?>> reads;
    private final Why why;

    private final String words;

    /** Creates an exception without output of a program. */
    public UnknownRead(Host host, Read<?> read, Why why) {
        this(host, read, why, "");
    }

    /** Creates an exception with the output of the program that failed to answer; empty if there is none. */
    public UnknownRead(Host host, Read<?> read, Why why, String words) {
        this(host, read, why, words, List.of(read), null);
    }

    /** Creates an exception whose cause gives it its {@link #code()}. */
    public UnknownRead(Host host, Read<?> read, Why why, String words, KhaException cause) {
        this(host, read, why, words, List.of(read), cause);
    }

    private UnknownRead(
            Host host, Read<?> read, Why why, String words, List<Read<?>> reads, @Nullable Throwable cause) {
        var message = why == Why.TOO_LARGE
                ? host + ": " + ReadName.of(read) + " is too large: " + reason(why)
                : host + ": cannot read " + ReadName.of(read) + ": " + (words.isEmpty() ? reason(why) : words);
        super(message, cause, false, false);
        this.words = words;
        this.host = host;
        this.read = read;
        this.reads = reads;
        this.why = why;
    }

    /** The code of an error that this missing answer leads to. */
    public ErrorCode code() {
        if (getCause() instanceof KhaException cause) {
            return cause.code();
        }
        return why == Why.UNASKED || why == Why.UNSETTLED ? ErrorCode.INVALID_RECIPE : ErrorCode.UNREADABLE_STATE;
    }

    /** The host that did not answer. */
    public Host host() {
        return host;
    }

    /** The read without an answer. */
    public Read<?> read() {
        return read;
    }

    /** Returns this exception with further reads that the step is going to need of the same host. kha then asks for all of them at once. */
    public UnknownRead with(Collection<? extends Read<?>> further) {
        var all = new LinkedHashSet<>(reads);
        all.addAll(further);
        return new UnknownRead(host, read, why, words, List.copyOf(all), getCause());
    }

    /** The read without an answer, and those that were added by {@link #with}. */
    public List<Read<?>> reads() {
        return reads;
    }

    /** The output of the program that failed to answer, or why the host refuses kha; empty if there is neither. */
    public String words() {
        return words;
    }

    /** Why there is no answer. */
    public Why why() {
        return why;
    }

    /** Why there is no answer: the program's output, or else {@link #why()} in words. */
    public String reason() {
        return words.isEmpty() ? reason(why) : words;
    }

    private static String reason(Why why) {
        return switch (why) {
            case UNASKED -> "nothing has asked for this yet";
            case UNSETTLED -> "earlier steps change this first";
            case UNREACHABLE -> "the host does not answer";
            case UNANSWERED -> "the host gives no answer";
            case TOO_LARGE -> "only files smaller than " + (Read.File.LIMIT >> 20) + " MiB are read";
        };
    }
}
