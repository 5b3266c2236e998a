package io.kha.internal.recipe.base;

import io.kha.step.Decision;

/** The refusal to turn a systemd unit into a container. Both would use the same ports. */
public final class ModeChange {
    private ModeChange() {}

    /**
     * The refusal for a host.
     *
     * @param what the program, as an operator calls it
     * @param is how the program runs now
     * @param wanted how the definition wants it
     * @param remedy the setting that matches the present state
     */
    public static Decision refused(String host, String what, String is, String wanted, String remedy) {
        return Decision.refused(
                host,
                what + " runs as " + is + ", but the definition asks for " + wanted,
                "set " + remedy + ", because kha does not change this on a running cluster");
    }
}
