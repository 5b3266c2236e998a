package io.kha.internal.step;

import io.kha.step.Check;

/** A check that fails without a working control plane. A report puts its findings down to expired certificates, or to a cluster that is not built. */
public interface NeedsControlPlane {
    default boolean needsControlPlane() {
        return true;
    }

    /** Whether it checks the definition's endpoint, which the cluster may not use yet. */
    default boolean checksEndpoint() {
        return false;
    }

    static boolean isOfEndpoint(Check check) {
        return check instanceof NeedsControlPlane own && own.checksEndpoint();
    }

    static boolean is(Check check) {
        return check instanceof NeedsControlPlane own && own.needsControlPlane();
    }
}
