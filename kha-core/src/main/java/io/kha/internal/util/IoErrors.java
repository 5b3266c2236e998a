package io.kha.internal.util;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

/** Words for a failed read or write on this machine. */
public final class IoErrors {
    private IoErrors() {}

    /** Says what went wrong. For the most common errors, the JDK's message is only the name of the file. */
    public static String reason(Exception e) {
        return switch (e) {
            case AccessDeniedException _ -> "no permission for " + e.getMessage();
            case NoSuchFileException _ -> e.getMessage() + " does not exist";
            case NotDirectoryException _ -> e.getMessage() + " is not a directory";
            case FileAlreadyExistsException _ -> "there is already a file " + e.getMessage();
            default -> Objects.requireNonNullElse(e.getMessage(), e.toString());
        };
    }
}
