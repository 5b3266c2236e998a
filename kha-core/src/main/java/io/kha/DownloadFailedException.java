package io.kha;

import java.util.List;

/**
 * Thrown when a binary cannot be downloaded for a reason that may pass: its site is out of reach, overloaded or breaks off. No host has
 * been changed, and the same call may succeed later. A missing file, a failed authentication or a wrong digest is a plain {@link KhaException}.
 */
public final class DownloadFailedException extends KhaException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message and a cause. */
    public DownloadFailedException(String message, Throwable cause) {
        super(ErrorCode.DOWNLOAD_FAILED, message, cause);
    }

    /** Creates an exception as {@link KhaException#about(Diagnostic, String, Throwable)} does. */
    public DownloadFailedException(Diagnostic problem, String message, Throwable cause) {
        super(List.of(problem.withCode(ErrorCode.DOWNLOAD_FAILED)), "", message, cause);
    }
}
