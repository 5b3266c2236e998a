package io.kha.internal.util;

/** Dropping the result of this method, or of any in this class, is a mistake. Error Prone goes by the simple name, so no library is needed. */
public @interface CheckReturnValue {}
