package io.kha.internal.simulation.base;

import java.util.ArrayDeque;
import java.util.Queue;

/** Work that a host goes on with although nobody waits for the answer. Guarded by the fleet's lock. */
public final class Late {
    private final Queue<Runnable> rest = new ArrayDeque<>();

    public void add(Runnable work) {
        rest.add(work);
    }

    /** Ends the work; returns whether there was any. */
    public boolean run() {
        boolean any = !rest.isEmpty();
        for (var work = rest.poll(); work != null; work = rest.poll()) {
            work.run();
        }
        return any;
    }

    /** Power is lost. */
    public void lost() {
        rest.clear();
    }
}
