package io.kha.internal.simulation.faults;

/** The host went down under a program. */
public final class PowerLost extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public PowerLost() {
        super("the host lost power", null, false, false);
    }
}
