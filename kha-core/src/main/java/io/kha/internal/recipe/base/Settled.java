package io.kha.internal.recipe.base;

import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.Optional;
import java.util.function.Supplier;

/** For steps that know what to do when an earlier step changes an answer, whatever the new answer is. */
public final class Settled {
    private Settled() {}

    /** The answer; empty if an earlier step of the same plan changes it. */
    public static <A> Optional<A> get(Seen seen, Read<A> read) {
        return unlessPending(() -> seen.get(read));
    }

    /** The same for what follows from answers. */
    public static <A> Optional<A> unlessPending(Supplier<A> answer) {
        try {
            return Optional.of(answer.get());
        } catch (UnknownRead u) {
            if (u.why() != UnknownRead.Why.UNSETTLED) {
                throw u;
            }
            return Optional.empty();
        }
    }
}
