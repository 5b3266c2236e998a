package io.kha.internal.recipe.base;

import io.kha.step.UnknownRead;
import java.util.Optional;
import java.util.function.Supplier;

/** For warnings and advice, which have to do without an answer that is unknown for whatever reason. */
public final class Known {
    private Known() {}

    /** What follows from answers, or a substitute if one of them is unknown. */
    public static <A> A orElse(Supplier<A> answer, A unknown) {
        try {
            return answer.get();
        } catch (UnknownRead _) {
            return unknown;
        }
    }

    /** What follows from answers, or empty, for a caller that may ask for more: a read that is not asked yet is passed on. */
    public static <A> Optional<A> asked(Supplier<A> answer) {
        try {
            return Optional.of(answer.get());
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED) {
                throw u;
            }
            return Optional.empty();
        }
    }

    /** What follows from answers; empty if one of them is unknown. */
    public static <A> Optional<A> orEmpty(Supplier<Optional<A>> answer) {
        return orElse(answer, Optional.empty());
    }
}
