package io.kha.internal.operations;

import io.kha.KhaException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes a file that only its owner can read, that replaces no other, and that gets its name when it is whole. */
final class NewFile {
    /** Fills the file under a temporary name. */
    interface Work<T> {
        T into(Path part) throws IOException, InterruptedException;
    }

    private NewFile() {}

    /** Takes as {@code what} the word for the file in messages. */
    static <T> T write(Path given, String what, Work<T> work) throws IOException, InterruptedException {
        var file = given.toAbsolutePath();
        var folder = file.getParent();
        if (Files.exists(file) || folder == null || !Files.isDirectory(folder)) {
            throw new KhaException(file
                    + (Files.exists(file)
                            ? " exists, and kha overwrites no " + what + ": give another name"
                            : " cannot be written, because there is no folder " + folder
                                    + ": create it, or give another path"));
        }
        var part = Files.createTempFile(folder, ".kha-" + what + "-", ".part"); // for its owner alone
        try {
            var result = work.into(part);
            Files.move(part, file);
            return result;
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
