package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.step.Step;
import io.kha.transport.Op;
import java.util.List;

/** A step that can take a node or a part of the control plane out of service. No other node may reboot meanwhile. */
public interface Interrupting {
    boolean interrupts(Host host, Cluster cluster, List<Op> ops);

    /** Whether these operations of any step do so. */
    static boolean is(Step step, Host host, Cluster cluster, List<Op> ops) {
        return (step instanceof Destructive destructive && destructive.drains())
                || (step instanceof Interrupting it && it.interrupts(host, cluster, ops));
    }
}
