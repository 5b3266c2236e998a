package io.kha.k8s;

import io.kha.ErrorCode;
import io.kha.KhaException;

/**
 * Thrown when the pods of an {@link Application} do not become ready. The message says why, with the last lines of a pod that crashes, and
 * what to do. Pods that served before still do.
 */
public final class RolloutFailedException extends KhaException {
    private static final long serialVersionUID = 1L;

    RolloutFailedException(String message) {
        super(ErrorCode.ADDON_PROBLEM, message);
    }
}
