package io.kha.internal.util;

import java.io.IOException;
import java.io.InputStream;

/** A stream that is defined by how it reads many bytes. */
public abstract class BulkStream extends InputStream {
    @Override
    public abstract int read(byte[] into, int from, int most) throws IOException;

    @Override
    public final int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
