package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.Gate;
import io.kha.Host;
import io.kha.internal.util.Fingerprints;
import io.kha.internal.util.SecretRule;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Makes and inspects the operations that wait for the definition's gates. */
public final class GateCall {
    /** The first word of a gate's condition in saved plans. */
    public static final String SAVED_NAME = "kha-gate";

    private GateCall() {}

    /**
     * The waits for a node's gates. Before the drain of a node that is named, commands are left out: kha does not connect to a host that
     * is out for repair.
     */
    public static List<Op> waits(Cluster cluster, boolean after, Optional<Host> node) {
        var maintenance = cluster.maintenance();
        var gates = after ? maintenance.afterReturn() : maintenance.beforeDrain();
        return IntStream.range(0, gates.size())
                .filter(i -> after || node.isEmpty() || gates.get(i).kind() != Gate.Kind.COMMAND)
                .<Op>mapToObj(i -> new Op.AwaitGate(gates.get(i), after, i, node))
                .toList();
    }

    public static boolean is(Op op) {
        return op instanceof Op.AwaitGate;
    }

    /** Whether all that is left of a node's turn begins with the gates after its return. */
    public static boolean isBack(List<Op> ops) {
        return !ops.isEmpty() && ops.getFirst() instanceof Op.AwaitGate wait && wait.afterReturn();
    }

    /** The digest of the gate's command or Job. Saved plans and logs show it, so a text with a secret gets a slow fingerprint. */
    public static String digest(Op.AwaitGate wait) {
        var text = wait.gate().text();
        var plain = Content.of(text).sha256();
        return SecretRule.inText(text).isEmpty() ? plain : Fingerprints.of(plain, SAVED_NAME);
    }

    /** The key of the definition that lists the gate. */
    public static String setting(Op.AwaitGate wait) {
        return wait.afterReturn() ? "maintenance.afterReturn" : "maintenance.beforeDrain";
    }
}
