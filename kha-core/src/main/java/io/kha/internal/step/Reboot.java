package io.kha.internal.step;

import io.kha.transport.Op;

/** The operation after which a host may not answer for minutes. */
public final class Reboot {
    /** The name of the script that reboots a host. */
    public static final String SCRIPT = "reboot-if-needed";

    private Reboot() {}

    public static boolean is(Op op) {
        return op instanceof Op.Exec exec && exec.argv().indexOf(SCRIPT) == 2;
    }
}
