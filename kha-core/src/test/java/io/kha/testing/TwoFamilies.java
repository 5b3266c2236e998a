package io.kha.testing;

import io.kha.DualStack;

/** Dual stack for trials and walks. It has seeds of its own, so that all others keep their meaning. */
final class TwoFamilies {
    static final long FIRST_SEED = 46_000_000;

    /** For the hosts from 10.0.0.1 to 10.0.0.13. */
    static final DualStack SECOND = second();

    private TwoFamilies() {}

    private static DualStack second() {
        var dual = DualStack.of("fd00:10:244::/56", "fd00:10:96::/112");
        for (int i = 1; i <= 13; i++) {
            dual = dual.address("10.0.0." + i, "fd00::" + i);
        }
        return dual;
    }

    static boolean areFor(long seed) {
        return seed >= FIRST_SEED && seed < FIRST_SEED + 1_000_000;
    }

    static void give(SimulatedFleet fleet) {
        fleet.hosts().forEach(host -> host.addAddress(SECOND.addresses().get(host.address())));
    }
}
