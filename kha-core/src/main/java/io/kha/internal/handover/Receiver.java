package io.kha.internal.handover;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A host that needs one file now, as a transport sees it. */
public interface Receiver {

    /** What a host's disk has room for. */
    enum Room {
        NONE,
        /** A copy for the time of one operation. */
        PASS,
        /** A copy until the run ends. */
        KEEP
    }

    /** The keys of a host's server, in base64. They are made for one run. */
    record Keys(String host, String login) {
        @Override
        public String toString() {
            return "keys";
        }
    }

    /** What has become of the file. */
    enum State {
        FAILED,
        HAS,
        SERVES
    }

    /**
     * A host's answer.
     *
     * @param keys null unless the host has just started its server
     * @param why why the file has not arrived, or is not served as asked
     */
    record Answer(State state, @Nullable Keys keys, String why) {}

    Room room();

    /** Sends the file from the controller straight into its operation. */
    void stream(Link link) throws IOException;

    /** Sends the file from the controller, for the host to serve it. */
    Answer send(Link link) throws IOException;

    /** Has the host fetch the file from another. */
    Answer fetch(String address, Keys keys, boolean keep) throws IOException;
}
