package io.kha.internal.engine;

import io.kha.internal.logs.Awaiting;
import io.kha.internal.step.CommandNote;
import io.kha.transport.Batch;
import io.kha.transport.Op;
import java.util.HashMap;

/** A batch as a transport gets it. Notes are for the engine, and a transport that serializes operations knows only exported types. */
final class WithoutNotes {
    private WithoutNotes() {}

    static Batch of(Batch batch) {
        var ops = batch.ops().stream().map(WithoutNotes::of).toList();
        return ops.equals(batch.ops()) ? batch : new Batch(ops, batch.reads(), batch.epoch());
    }

    private static Op of(Op op) {
        if (op instanceof Op.Exec exec) {
            var makes = new HashMap<>(exec.makes());
            if (makes.values().removeIf(CommandNote.class::isInstance)) {
                return new Op.Exec(
                        exec.argv(), exec.input(), exec.run(), exec.limit(), makes, exec.joins(), exec.whole());
            }
        }
        return op instanceof Op.Await wait
                ? new Op.Await(wait.what(), Awaiting.command(wait), wait.deadline(), wait.interval())
                : op;
    }
}
