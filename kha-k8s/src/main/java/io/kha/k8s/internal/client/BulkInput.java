package io.kha.k8s.internal.client;

import java.io.IOException;
import java.io.InputStream;

/** A stream that reads into arrays, and takes a single byte as an array of one. */
abstract class BulkInput extends InputStream {
    @Override
    public abstract int read(byte[] to, int offset, int length) throws IOException;

    @Override
    public final int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
