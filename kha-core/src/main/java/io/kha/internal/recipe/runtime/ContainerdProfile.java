package io.kha.internal.recipe.runtime;

import io.kha.Version;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;

/**
 * containerd's AppArmor profile for containers. Where unconfined processes are restricted, as on Ubuntu 26.04, containers get a stacked label,
 * to which the profile of older releases allows no signals (containerd/containerd#14485).
 */
public final class ContainerdProfile {
    public static final Read.Command READ = RuntimeProject.CONTAINERD.question();

    /** Asked only where it decides, because apt is slow. */
    private static final Read.Command OFFERED = Read.command("apt-cache", "policy", "containerd");

    private ContainerdProfile() {}

    /** Whether a release's profile allows signals to the stacked label. */
    public static boolean allowsSignals(Version containerd) {
        var fixed = containerd.atLeast(2, 4) ? "2.4.3" : containerd.atLeast(2, 1) ? "2.3.8" : "2.0.15";
        return containerd.compareTo(Version.parse(fixed)) >= 0;
    }

    /** The same for the containerd that a node has, or else is sent, or else gets from apt. An unknown one does not allow them. */
    public static boolean allowsSignals(Seen seen, Fleet fleet) {
        return RuntimeProject.CONTAINERD
                .told(seen)
                .or(() -> fleet.cluster().downloads().map(_ -> RuntimeProject.CONTAINERD.atHand(fleet)))
                .or(() -> RuntimeProject.told(seen, OFFERED))
                .filter(ContainerdProfile::allowsSignals)
                .isPresent();
    }
}
