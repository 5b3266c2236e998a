package io.kha.step;

import io.kha.Host;
import io.kha.transport.ApiAnswer;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import io.kha.transport.UnitState;
import java.time.Instant;

/** What was read from one host. In a plan, the answers include the changes of earlier planned steps. */
public interface Seen {

    /** The host. */
    Host host();

    /**
     * Returns the answer to a read.
     *
     * @throws UnknownRead if there is no answer
     */
    <A> A get(Read<A> read);

    /**
     * The time before the read was sent to the host, by this machine's clock.
     *
     * @throws UnknownRead if there is no answer
     */
    Instant asked(Read<?> read);

    /**
     * The time at which the answer arrived, by this machine's clock. All answers of one request arrive together, so the host may have read
     * this one minutes earlier.
     *
     * @throws UnknownRead if there is no answer
     */
    Instant answered(Read<?> read);

    /** Returns the state and digest of a file. */
    default FileState file(String path) {
        return get(Read.file(path));
    }

    /** Returns the text of a file; empty if there is no regular file. */
    default String text(String path) {
        var file = get(Read.text(path));
        return file.text() == null ? "" : file.text();
    }

    /** Returns the state of a systemd unit. */
    default UnitState unit(String name) {
        return get(new Read.Unit(name));
    }

    /** Returns the answer of the Kubernetes API to a GET request. */
    default ApiAnswer api(String path) {
        return get(new Read.Api(path));
    }
}
