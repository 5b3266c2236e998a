package io.kha.fleet;

import io.kha.Secret;
import io.kha.transport.OpResult;
import io.kha.transport.TransportException;
import java.time.Instant;
import java.util.List;

/** What {@link RemoteHosts} and {@link HostSession} say to each other. A socket begins with the name of a cluster. */
final class Messages {
    private Messages() {}

    enum Verb {
        // of a transport
        CONNECT,
        EXECUTE,
        LEASE,
        LEASE_AGAIN,
        LEASE_ALIVE,
        RELEASE,
        KEY,
        ADVANCE,
        // of the scenario
        JOURNAL,
        DELETE_FILE,
        BREAK_MIRROR
    }

    record Request(Verb verb, List<Object> arguments) {
        <T> T argument(int index, Class<T> type) {
            return type.cast(arguments.get(index));
        }
    }

    /** Every answer has the hosts' time, which saves asking for it. */
    record Answer(Object value, Instant now) {}

    record Refusal(TransportException.Kind kind, String message) {}

    /** The host waits for a confirmation, so the death of a worker can cut a batch at any operation. */
    record Begins(int index) {}

    record Ended(int index, OpResult result) {}

    record Leased(long epoch, boolean again) {}

    record Key(Secret publicHalf, Secret privateHalf) {}
}
