package io.kha.internal.shell;

import io.kha.transport.Op;
import java.util.List;

/** Which operations of a batch depend on each other when a run is cut off. */
final class OpOrder {
    private OpOrder() {}

    /** The index of the operation that starts again what the one at an index stops; -1 if there is none. */
    static int restart(List<Op> ops, int at) {
        var stopped = service(ops.get(at), "stop");
        for (int i = at + 1; i < ops.size() && !stopped.isEmpty(); i++) {
            if (service(ops.get(i), "start").equals(stopped)) {
                return i;
            }
        }
        return -1;
    }

    /** A service is the same when it moves from a container or a package's unit to one of kha's. */
    private static String service(Op op, String verb) {
        List<String> words = switch (op) {
            case Op.Unit unit -> OpScript.systemctl(unit);
            case Op.RunContainer(var spec) -> List.of("docker", "start", spec.name());
            case Op.Exec exec -> exec.argv();
            default -> List.of();
        };
        return words.size() > 2 && words.get(1).endsWith(verb)
                ? words.getLast().replaceAll("^kha-|\\.service$", "")
                : "";
    }

    /**
     * For the first detached command of a batch, the later ones: an earlier run may have got that far. Not those that a step has seen
     * running, nor mere waits, which may need this batch to succeed.
     */
    static List<Op.Exec> mayStillRun(List<Op> ops, int at) {
        var own = run(ops.get(at));
        if (own.isEmpty() || ops.stream().limit(at).anyMatch(op -> !run(op).isEmpty())) {
            return List.of();
        }
        return ops.stream()
                .filter(op -> !List.of("", own).contains(run(op)) && !run(op).startsWith("await-"))
                .map(Op.Exec.class::cast)
                .filter(exec -> !exec.joins())
                .toList();
    }

    private static String run(Op op) {
        var run = op instanceof Op.Exec exec ? exec.run() : null;
        return run == null ? "" : run;
    }
}
