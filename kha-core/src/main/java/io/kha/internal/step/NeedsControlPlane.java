package io.kha.internal.step;

import io.kha.step.Check;

/** A check that fails without a working control plane. A report puts its findings down to expired certificates, or to a cluster that is not built. */
public interface NeedsControlPlane {
    default boolean needsControlPlane() {
        return true;
    }

    static boolean is(Check check) {
        return check instanceof NeedsControlPlane own && own.needsControlPlane();
    }
}
