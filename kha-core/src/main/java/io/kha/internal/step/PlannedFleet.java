package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.step.Fleet;
import io.kha.transport.TransportException;
import java.util.Optional;

/** A fleet that shows the changes of a plan's earlier steps as if they were made. */
public interface PlannedFleet extends Fleet {
    /** The files that kha can send to hosts. */
    Inventory inventory();

    /** Values that an apply creates, such as keys. */
    Cells cells();

    /** The same hosts without those changes. Its answers bind a saved plan, like this fleet's: the plan is refused if they change. */
    default Fleet beforePlan() {
        return this;
    }

    /**
     * The same hosts without those changes, for answers that change by themselves or while the step is half done. They do not bind a saved
     * plan. The operations and losses that follow from them still have to be in it.
     */
    default Fleet advisory() {
        return this;
    }

    /** Whether the plan leaves work to a later plan. Of a step that only waits with another, a plan knows this after its turn. */
    default boolean postpones(Deferred work) {
        return false;
    }

    /** Whether a plan is being applied that lacks this step on this host. Optional work then has to stay undone. */
    default boolean leavesOut(String step, Host host) {
        return false;
    }

    /** Whether a plan is being applied, and not made for the first time. */
    default boolean isApplying() {
        return false;
    }

    /** The error about a host that is left out because another cluster has it. */
    default Optional<Diagnostic> foreign(Host host) {
        return Optional.empty();
    }

    /** Why a host that was asked does not answer. */
    default Optional<TransportException> trouble(Host host) {
        return Optional.empty();
    }

    /** Whether a host is up, but kha cannot log in. That says nothing of what runs there. */
    default boolean refuses(Host host) {
        return false;
    }

    static Inventory inventory(Fleet fleet) {
        return FromEngine.as(PlannedFleet.class, fleet).inventory();
    }

    static Inventory inventory(io.kha.step.Scope scope) {
        return FromEngine.as(Scope.class, scope).inventory();
    }

    static Cells cells(Fleet fleet) {
        return FromEngine.as(PlannedFleet.class, fleet).cells();
    }

    static boolean refuses(Fleet fleet, Host host) {
        return fleet instanceof PlannedFleet planned && planned.refuses(host);
    }

    static boolean postpones(Fleet fleet, String step) {
        return postpones(fleet, new Deferred.Step(step));
    }

    static boolean postpones(Fleet fleet, Deferred work) {
        return fleet instanceof PlannedFleet planned && planned.postpones(work);
    }

    /** Whether a restore keeps pending edits off a host. */
    static boolean leavesEdits(Fleet fleet, Host host) {
        return postpones(fleet, new Deferred.Edits(host.name()));
    }

    /** Whether a restore sets a host up without a new item of a list. */
    static boolean omits(Fleet fleet, String item, Host host) {
        return postpones(fleet, new Deferred.Item(item, host.name()));
    }

    static Fleet beforePlan(Fleet fleet) {
        return fleet instanceof PlannedFleet planned ? planned.beforePlan() : fleet;
    }

    static Fleet advisory(Fleet fleet) {
        return fleet instanceof PlannedFleet planned ? planned.advisory() : fleet;
    }
}
