package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.kha.internal.util.Lists;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened during an apply. The thread that called {@link Kha#apply(Plan, Consumer) apply} receives the events, one at a
 * time, and in order for each host. Later versions may add kinds of events, so handle unknown ones. Events contain no secrets.
 */
public interface Event extends JsonDocument {

    /** The name of the host; empty for the start and end of a call, and for the progress of a download, whose step is {@code downloads}. */
    default String host() {
        return "";
    }

    /** The id of the step; empty if the event does not belong to a step. */
    default String step() {
        return "";
    }

    /**
     * Jackson ignores this for a program's own event, and writes that like any other class. An event gets kha's form by naming
     * {@link JsonDocument} first among its interfaces, as those of kha do.
     */
    @JsonValue(false)
    @Override
    default Map<String, @Nullable Object> toMap() {
        return JsonDocument.super.toMap();
    }

    /**
     * A call is still waiting. A plan or an apply says so at least every 15 seconds, and when a wait sees something new.
     *
     * @param host the host that it has waited for longest; empty for work on this machine
     * @param step empty outside of a step, as for the lock
     * @param took how long it has waited for that host
     * @param others the other hosts that are busy
     * @param seen what the wait still lacks and why, such as a pod that crashes; empty if that is not known
     */
    record Waiting(String host, String step, String what, Duration took, List<String> others, String seen)
            implements JsonDocument, Event {
        public Waiting {
            others = List.copyOf(others);
        }

        @Override
        public String toString() {
            return (host.isEmpty() ? "" : host + ": ")
                    + (step.isEmpty() ? "still waiting for " : step + ": still running: ")
                    + what
                    + (took.toSeconds() == 0 ? "" : " (" + took.toSeconds() + " s)")
                    + (seen.isEmpty() ? "" : ": " + seen)
                    + (others.isEmpty() ? "" : "; also waiting for " + Lists.few(others));
        }
    }

    /** This machine downloads or unpacks a file, or waits for another process that does. */
    record Downloading(String what) implements JsonDocument, Event {
        /** Without the annotation, Jackson would take the only component for the whole JSON value. */
        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Downloading {}

        @Override
        public String step() {
            return "downloads";
        }

        @Override
        public String toString() {
            return what;
        }
    }

    /** A host has begun to forward binaries and images to other hosts, through a second sshd at this port. */
    record Serving(String host, String step, int port) implements JsonDocument, Event {
        @Override
        public String toString() {
            return host + ": " + step
                    + ": until this apply finishes, this host and possibly others forward binaries and images to other hosts through a second sshd at port "
                    + port + ". To turn that off, use --no-handover or Ssh.withoutHandover()";
        }
    }

    /** An operation starts. */
    record Began(String host, String step, String operation) implements JsonDocument, Event {
        @Override
        public String toString() {
            return host + ": " + step + ": " + operation;
        }
    }

    /** Part of the files for a host has been sent, by this machine or by another host: {@code bytes} of {@code total}. */
    record Sent(String host, String step, long bytes, long total) implements JsonDocument, Event {
        @Override
        public String toString() {
            return host + ": " + step + ": sent " + bytes / 1_000_000 + " of " + total / 1_000_000 + " MB";
        }
    }

    /** An operation has ended. */
    record Ended(String host, String step, String operation, int exit, Duration took) implements JsonDocument, Event {
        @Override
        public String toString() {
            return host + ": " + step + ": " + operation + (exit == 0 ? " done" : " FAILED (" + exit + ")") + " in "
                    + took.toMillis() + " ms";
        }
    }

    /**
     * A step is finished: a check has found nothing left to change, after its operations or because it needed none any more. {@code done}
     * of the {@code planned} steps are finished. The two are equal in the last such event of a successful apply.
     */
    record Proven(String host, String step, int done, int planned) implements JsonDocument, Event {
        @Override
        public String toString() {
            return host + ": " + step + ": done (" + done + " of " + planned + ")";
        }
    }

    /** The connection to a host was lost and has been restored. kha now reads what became of the running operation. */
    record Reconnected(String host, String step, String why) implements JsonDocument, Event {
        @Override
        public String toString() {
            return host + ": reconnected after " + why;
        }
    }

    /**
     * A call has done its work, but has seen something that needs attention, such as an alarm of etcd during a backup.
     *
     * @param what what was seen, and what to do
     */
    record Warned(String host, String step, String what) implements JsonDocument, Event {
        @Override
        public String toString() {
            return host + ": " + step + ": WARNING: " + what;
        }
    }

    /**
     * A method of {@link Kha} was called; it may still wait for another call. Only {@link Kha.Builder#listener} gets this.
     *
     * @param call the name of the method, such as {@code apply}
     */
    record CallStarted(String call) implements JsonDocument, Event {
        /** Without the annotation, Jackson would take the only component for the whole JSON value. */
        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public CallStarted {}

        @Override
        public String toString() {
            return call + " started";
        }
    }

    /**
     * A method of {@link Kha} returns or throws. Only {@link Kha.Builder#listener} gets this.
     *
     * @param call the name of the method, such as {@code apply}
     * @param took the time since the call started
     * @param result one of {@code done}, {@code cancelled} and {@code failed}. A plan with errors has failed; a report with findings is done
     * @param code why the call failed or was cancelled
     */
    record CallEnded(String call, Duration took, String result, Optional<ErrorCode> code)
            implements JsonDocument, Event {
        @Override
        public String toString() {
            return call + " " + result + code.map(it -> " (" + it + ")").orElse("") + " in " + took.toMillis() + " ms";
        }
    }

    /** A step failed. */
    record Failed(String host, String step, String what) implements JsonDocument, Event {
        @Override
        public String toString() {
            return host + ": " + step + ": FAILED: " + what;
        }
    }
}
