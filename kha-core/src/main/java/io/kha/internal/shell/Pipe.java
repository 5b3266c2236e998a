package io.kha.internal.shell;

import java.io.InputStream;
import java.io.OutputStream;

/**
 * A command running on a host, with its three streams. Each stream may be used by one thread; {@link #close()} by any.
 *
 * @hidden
 */
public interface Pipe extends AutoCloseable {

    /** The command's standard output. */
    InputStream out();

    /** The command's standard error. */
    InputStream err();

    /** The command's standard input. Closing the stream tells the command that no more input comes. */
    OutputStream in();

    /** Whether the output has ended because the connection broke, where the stream itself cannot tell that. May wait a moment. */
    default boolean lost() {
        return false;
    }

    /** Ends the command, at the latest when its streams break, and frees its resources here. Never throws. Further calls have no effect. */
    @Override
    void close();
}
