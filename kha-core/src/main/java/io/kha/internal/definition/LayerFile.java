package io.kha.internal.definition;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.GivenText;
import java.io.IOException;
import java.nio.file.Path;

/** Reads one of the files that a definition consists of. */
final class LayerFile {
    private static final int LARGEST = 16 << 20;

    private LayerFile() {}

    /** Throws a {@link KhaException} unless the file is a text that can be read. */
    static byte[] bytes(Path file) {
        var given = GivenFile.read(file, LARGEST);
        if (!given.trouble().isEmpty()) {
            throw ErrorCode.LOCAL_IO.exception("the definition cannot be read: " + given.trouble());
        }
        var garbled = GivenText.trouble(given.bytes());
        if (garbled.isPresent()) {
            throw ErrorCode.INVALID_DEFINITION.exception(
                    file + " cannot be read: " + garbled.get() + ": " + GivenText.REMEDY);
        }
        return given.bytes();
    }

    static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException _) {
            return file; // a pipe, or reading it will tell
        }
    }
}
