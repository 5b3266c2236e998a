package io.kha.internal.step;

import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A value that tells the engine more of a command. {@link Op.Exec} can get no further component, so a note is an entry of its {@code
 * makes}, under a read that nobody asks. Equal operations thus have equal notes, however they were copied.
 */
public interface CommandNote {
    /** The command changes too much of a host to list it, so all of the host is read again afterwards. */
    interface Wipe extends CommandNote {
        /** The new answers of those among these reads that are known to change. */
        Map<Read<?>, Object> answers(Collection<Read<?>> reads);
    }

    default Op.Exec on(Op.Exec op) {
        var makes = new HashMap<>(op.makes());
        makes.put(Read.command("kha-note", getClass().getSimpleName()), this);
        return new Op.Exec(op.argv(), op.input(), op.run(), op.limit(), makes, op.joins(), op.whole());
    }

    static <N extends CommandNote> Optional<N> of(Op op, Class<N> type) {
        var values = op instanceof Op.Exec exec ? exec.makes().values() : List.of();
        return values.stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
