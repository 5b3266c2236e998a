package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Loss;
import io.kha.transport.TransportException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The fleet as kha's own steps see it. In a plan, it shows the changes of earlier steps as if they were made. The default methods describe
 * a fleet outside any plan.
 */
public interface Fleet extends io.kha.step.Fleet {
    /** The files that kha can send to hosts. */
    Inventory inventory();

    /** Values that an apply creates, such as keys. */
    Cells cells();

    /** Whether the plan adopts nodes. Every view then shows them as kha's already. */
    default boolean adopts() {
        return false;
    }

    /** The same hosts without the planned changes. Its answers bind a saved plan, like this fleet's: the plan is refused if they change. */
    default Fleet beforePlan() {
        return this;
    }

    /**
     * The same hosts without the planned changes, for answers that change by themselves or while the step is half done. They do not bind a
     * saved plan. The operations and losses that follow from them still have to be in it.
     */
    default Fleet advisory() {
        return this;
    }

    /** Whether the plan leaves work to a later plan. Of a step that only waits with another, a plan knows this after its turn. */
    default boolean postpones(Deferred work) {
        return false;
    }

    default boolean postpones(String step) {
        return postpones(new Deferred.Step(step));
    }

    /** Whether a restore keeps pending edits off a host. */
    default boolean leavesEdits(Host host) {
        return postpones(new Deferred.Edits(host.name()));
    }

    /** Whether a restore sets a host up without a new item of a list. */
    default boolean omits(String item, Host host) {
        return postpones(new Deferred.Item(item, host.name()));
    }

    /** Whether a plan is being applied that lacks this step on this host. Optional work then has to stay undone. */
    default boolean leavesOut(String step, Host host) {
        return false;
    }

    /** Whether a plan is being applied, and not made for the first time. */
    default boolean isApplying() {
        return false;
    }

    /** What the plan whose steps are running destroys; empty while planning. */
    default Optional<List<Loss>> approvedLosses() {
        return Optional.empty();
    }

    /** The error about a host that is left out because another cluster has it. */
    default Optional<Diagnostic> foreign(Host host) {
        return Optional.empty();
    }

    /** Why a host that was asked does not answer. */
    default Optional<TransportException> connectionError(Host host) {
        return Optional.empty();
    }

    /** Whether a host is up, but kha cannot log in. That says nothing of what runs there. */
    default boolean refuses(Host host) {
        return false;
    }

    /** Computes a value once in a round of decisions. Values of different types need different keys. */
    default <T> T cached(Object key, Supplier<T> value) {
        return value.get();
    }

    /** Computes a value once in a whole apply. No step may change the value, unless it changes the key too. */
    default <T> T cachedForRun(Object key, Supplier<T> value) {
        return value.get();
    }
}
