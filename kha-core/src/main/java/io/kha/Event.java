package io.kha;

import java.time.Duration;

/**
 * Something that happened during an apply. The thread that called {@link Kha#apply(Plan, Consumer) apply} receives the events, one at a
 * time, and in order for each host. Later versions may add kinds of events, so handle unknown ones. Events contain no secrets.
 */
public interface Event extends JsonDocument {

    /** The name of the host; empty for the progress of a download, whose step is {@code downloads}. */
    String host();

    /** The id of the step; empty if the event does not belong to a step. */
    String step();

    /** An operation starts. */
    record Began(String host, String step, String operation) implements Event {
        @Override
        public String toString() {
            return host + ": " + step + ": " + operation;
        }
    }

    /** Part of the files for a host has been sent, by this machine or by another host: {@code bytes} of {@code total}. */
    record Sent(String host, String step, long bytes, long total) implements Event {
        @Override
        public String toString() {
            return host + ": " + step + ": sent " + bytes / 1_000_000 + " of " + total / 1_000_000 + " MB";
        }
    }

    /** An operation has ended. */
    record Ended(String host, String step, String operation, int exit, Duration took) implements Event {
        @Override
        public String toString() {
            return host + ": " + step + ": " + operation + (exit == 0 ? " done" : " FAILED (" + exit + ")") + " in "
                    + took.toMillis() + " ms";
        }
    }

    /**
     * A step is finished: a second check after its operations found nothing left to change. {@code done} of the {@code planned} steps of
     * the plan are finished; steps that were already done before this apply do not count.
     */
    record Proven(String host, String step, int done, int planned) implements Event {
        @Override
        public String toString() {
            return host + ": " + step + ": done (" + done + " of " + planned + ")";
        }
    }

    /** The connection to a host was lost and has been restored. kha now reads what became of the running operation. */
    record Reconnected(String host, String step, String why) implements Event {
        @Override
        public String toString() {
            return host + ": reconnected after " + why;
        }
    }

    /** A call has done its work, but has seen something that needs attention, such as an alarm of etcd during a backup. */
    final class Warned implements Event {
        private final String host;
        private final String step;
        private final String what;

        /** Creates a warning. */
        public Warned(String host, String step, String what) {
            this.host = host;
            this.step = step;
            this.what = what;
        }

        @Override
        public String host() {
            return host;
        }

        @Override
        public String step() {
            return step;
        }

        /** What was seen, and what to do. */
        public String what() {
            return what;
        }

        @Override
        public String toString() {
            return host + ": " + step + ": WARNING: " + what;
        }
    }

    /** A step failed. */
    record Failed(String host, String step, String what) implements Event {
        @Override
        public String toString() {
            return host + ": " + step + ": FAILED: " + what;
        }
    }
}
