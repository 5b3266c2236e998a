package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.Gate;
import io.kha.Host;
import io.kha.internal.util.Lists;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A gate of the definition for one node. Steps give it as a wait, which the engine carries out itself: no transport gets it. The
 * words of that wait are {@code kha-gate SETTING INDEX DIGEST [NODE]}.
 *
 * @param after whether the node has been drained and is back
 * @param node the node, if the step does not run there
 */
public record GateCall(Gate gate, boolean after, Optional<Host> node) {
    private static final String WORD = "kha-gate";
    private static final String AFTER = "maintenance.afterReturn";

    public static boolean is(Op op) {
        return word(op, 0).equals(WORD) && !word(op, 3).isEmpty();
    }

    public static boolean namesNode(Op op) {
        return is(op) && !word(op, 4).isEmpty();
    }

    /** The call that a wait stands for, with the gate from the definition. */
    public static Optional<GateCall> of(Op op, Cluster cluster) {
        if (!is(op)) {
            return Optional.empty();
        }
        boolean after = word(op, 1).equals(AFTER);
        var gate = gates(cluster, after).get(Integer.parseInt(word(op, 2)));
        var node = cluster.hosts().stream().filter(host -> host.name().equals(word(op, 4)));
        return Optional.of(new GateCall(gate, after, node.findFirst()));
    }

    private static String word(Op op, int index) {
        var words = op instanceof Op.Await wait ? wait.condition() : List.<String>of();
        return index < words.size() ? words.get(index) : "";
    }

    private static List<Gate> gates(Cluster cluster, boolean after) {
        var maintenance = cluster.maintenance();
        return after ? maintenance.afterReturn() : maintenance.beforeDrain();
    }

    /** Whether of a node's turn only the gates after its return are left. */
    public static boolean isBack(List<Op> ops) {
        return !ops.isEmpty() && is(ops.getFirst()) && word(ops.getFirst(), 1).equals(AFTER);
    }

    /** Before the drain of a node that is named, commands are left out: kha does not connect to a host that is out for repair. */
    public static List<Op> waits(Cluster cluster, boolean after, Optional<Host> node) {
        var gates = gates(cluster, after);
        return IntStream.range(0, gates.size())
                .filter(i -> after || node.isEmpty() || gates.get(i).kind() != Gate.Kind.COMMAND)
                .mapToObj(i -> new GateCall(gates.get(i), after, node).asWait(i))
                .toList();
    }

    /** The index keeps equal gates apart, and the digest binds a saved plan to what it showed. */
    private Op asWait(int index) {
        var words = List.of(WORD, setting(), String.valueOf(index), digest());
        return new Op.Await(
                gate + " has passed"
                        + (after
                                ? ", after " + node.map(Host::name).orElse("the node") + "'s return"
                                : ", before the drain"),
                node.map(host -> Lists.with(words, host.name())).orElse(words),
                gate.timeout(),
                Duration.ofSeconds(gate.kind() == Gate.Kind.JOB ? 2 : 5));
    }

    public String digest() {
        return Content.of(gate.text()).sha256();
    }

    public String setting() {
        return after ? AFTER : "maintenance.beforeDrain";
    }
}
