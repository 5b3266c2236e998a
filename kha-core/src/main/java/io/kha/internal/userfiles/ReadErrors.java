package io.kha.internal.userfiles;

import io.kha.ErrorCode;
import io.kha.Setting;

/** Tells validation why a setting's file or URL could not be read. The API does not offer that, because no valid cluster has such an error. */
public final class ReadErrors {
    private ReadErrors() {}

    /** The error of a setting, such as a {@code Chart}; empty if it has none. */
    public static String of(Setting setting) {
        return (String) call(setting, "readError");
    }

    /** The code of that error. */
    public static ErrorCode code(Setting setting) {
        return (ErrorCode) call(setting, "readErrorCode");
    }

    private static Object call(Setting setting, String name) {
        try {
            var method = Setting.class.getDeclaredMethod(name);
            method.setAccessible(true);
            return method.invoke(setting);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e.getCause() == null ? e : e.getCause());
        }
    }
}
