package io.kha.internal.definition;

/** What a definition is read for, which decides what may be missing. */
public enum Purpose {
    /** Everything is needed. */
    CHANGE,
    /** Secrets that only an apply uses may be missing. */
    INSPECT,
    /** Any secret or variable may be missing, and no URL is asked. */
    VALIDATE
}
