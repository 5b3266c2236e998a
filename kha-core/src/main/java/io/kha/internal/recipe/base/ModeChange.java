package io.kha.internal.recipe.base;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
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
    public static Decision refused(Fleet fleet, String host, String what, String is, String wanted, Remedies remedy) {
        return Reported.refused(
                fleet,
                host,
                what + " runs as " + is + ", but the definition asks for " + wanted,
                Remedies.of("set ", remedy, ", because kha does not change this on a running cluster"));
    }
}
