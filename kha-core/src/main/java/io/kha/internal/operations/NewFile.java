package io.kha.internal.operations;

import io.kha.ErrorCode;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Makes a file that only its owner can read, that replaces no other, and that gets its name when it is whole. */
public final class NewFile {
    /** Fills the file under a temporary name. */
    public interface Work<T, E extends Exception> {
        T into(Path part) throws IOException, E;
    }

    private NewFile() {}

    /** Takes as {@code what} the word for the file in messages. */
    static <T> T write(Path given, String what, Work<T, InterruptedException> work)
            throws IOException, InterruptedException {
        var file = given.toAbsolutePath();
        var folder = file.getParent();
        if (Files.exists(file) || folder == null || !Files.isDirectory(folder)) {
            throw ErrorCode.LOCAL_IO.exception(file
                    + (Files.exists(file)
                            ? " exists, and kha overwrites no " + what + ": give another name"
                            : " cannot be written, because there is no directory " + folder
                                    + ": create it, or give another path"));
        }
        return whole(file, what, work);
    }

    /** Fills a file beside an absolute path, and moves it there. With {@code ATOMIC_MOVE} it replaces an earlier one. */
    public static <T, E extends Exception> T whole(Path file, String what, Work<T, E> work, CopyOption... how)
            throws IOException, E {
        var folder = Objects.requireNonNullElse(file.getParent(), file);
        var part = Files.createTempFile(folder, ".kha-" + what + "-", ".part"); // for its owner alone
        try {
            var result = work.into(part);
            Files.move(part, file, how);
            return result;
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
