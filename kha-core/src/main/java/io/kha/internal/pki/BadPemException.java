package io.kha.internal.pki;

import io.kha.ErrorCode;
import io.kha.KhaException;

/** Thrown for a certificate or key that cannot be read. The message shows none of its text. */
public final class BadPemException extends KhaException {
    private static final long serialVersionUID = 1L;

    public BadPemException(String message) {
        super(ErrorCode.CERTIFICATE_PROBLEM, message);
    }
}
