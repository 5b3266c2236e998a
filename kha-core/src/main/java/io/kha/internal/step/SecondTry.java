package io.kha.internal.step;

import io.kha.internal.util.Annotated;
import io.kha.transport.Op;
import java.util.Optional;

/** Marks a command as one that finishes what another has begun, so that a plan which shows that one allows this one too. */
public record SecondTry(Op.Exec first) {
    public Op.Exec by(Op.Exec op) {
        return new Op.Exec(
                new Annotated<>(op.argv(), this), op.input(), op.run(), op.limit(), op.makes(), op.joins(), op.whole());
    }

    /** The command that an operation finishes. */
    public static Optional<Op.Exec> of(Op op) {
        return op instanceof Op.Exec exec
                ? Annotated.note(exec.argv(), SecondTry.class).map(SecondTry::first)
                : Optional.empty();
    }
}
