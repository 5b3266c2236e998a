package io.kha.internal.step;

import io.kha.internal.util.Annotated;
import io.kha.transport.Op;

/** The command's form of a setter that a script prints. The script cannot print that itself: operations are the same for both wordings. */
public interface Advice {
    /** What follows the remedy of a failure with this output; may be empty. */
    String after(String output);

    static Op.Exec given(Op.Exec op, Advice advice) {
        return new Op.Exec(
                new Annotated<>(op.argv(), advice),
                op.input(),
                op.run(),
                op.limit(),
                op.makes(),
                op.joins(),
                op.whole());
    }
}
