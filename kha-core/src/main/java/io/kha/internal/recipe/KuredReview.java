package io.kha.internal.recipe;

import io.kha.Diagnostic;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.KuredLock;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.renewal.RenewalRecipe;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Interrupting;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Placement;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Announces that an apply takes turns with kured. The engine takes and releases kured's lock only for a plan with this warning. */
final class KuredReview {
    /** These stop the whole API, without which kured reboots nothing. */
    private static final Set<Outage> WHOLE = EnumSet.of(Outage.RESET, Outage.RESTORE, Outage.UNDO);

    private KuredReview() {}

    static List<Diagnostic> warnings(Draft plan) {
        var fleet = plan.fleet().advisory();
        boolean interrupts = interrupts(plan);
        if ((!interrupts && !mayRelease(plan)) || renewsWithoutMajority(plan)) {
            return List.of();
        }
        var sets =
                Known.asked(() -> ApiLists.items(fleet, new Read.Api(KuredLock.DAEMON_SETS))).orElse(List.of()).stream()
                        .map(Doc::new)
                        .toList();
        var lock = KuredLock.among(sets).orElse(null);
        if (lock == null) {
            return List.of();
        }
        var set = sets.stream()
                .filter(it ->
                        it.namespace().equals(lock.namespace()) && it.name().equals(lock.name()))
                .findFirst()
                .orElse(Doc.NOTHING);
        if (!interrupts) {
            var what = "an earlier run still holds kured's lock, and this apply releases it if all masters are ready";
            var remedy = Remedies.of("check first that all nodes are in service");
            return lock.released(set).isPresent()
                    ? List.of(Reported.warning(fleet, KuredLock.PLACE, what, remedy))
                    : List.of();
        }
        var holders =
                lock.holders(set, fleet.now()).stream().map(Shown::visible).toList();
        return List.of(Reported.warning(
                fleet,
                KuredLock.PLACE,
                "kha takes turns with kured: it holds kured's lock while a node is out of service, and waits while kured reboots one"
                        + (holders.isEmpty() ? "" : ". The lock is held now by " + Lists.few(holders)),
                Remedies.of("allow time for kured's reboots")));
    }

    /** Whether to look for a lock that kha has left, which costs a request. */
    private static boolean mayRelease(Draft plan) {
        boolean followsFailure = Known.orElse(
                () -> History.of(plan.fleet())
                        .newest()
                        .filter(last -> !last.ended())
                        .isPresent(),
                false);
        boolean renews = RenewalRecipe.is(plan.recipe());
        // A renewal does not bring back the node of a failed apply, so it has to leave that lock.
        boolean ofApply = followsFailure && !renews;
        // The history does not tell of a failed renewal, so any renewal may follow one.
        boolean ofRenewal = renews && !followsFailure;
        return (ofApply || ofRenewal) && plan.fleet().advisory().answers(Fleet.API) && !stopsAll(plan);
    }

    /** A renewal goes on with one of two masters, but kha writes to the API only with the locks of most. It would wait in vain. */
    private static boolean renewsWithoutMajority(Draft plan) {
        var masters = plan.fleet().cluster().masters();
        return RenewalRecipe.is(plan.recipe())
                && 2 * plan.fleet().answering(masters).size() <= masters.size();
    }

    private static boolean stopsAll(Draft plan) {
        return Availability.of(plan).stream().anyMatch(it -> WHOLE.contains(it.outage()));
    }

    private static boolean interrupts(Draft plan) {
        if (plan.steps().isEmpty()) {
            return false;
        }
        var hosts = new PlanHosts(plan.fleet());
        var steps = plan.recipe().placements().stream()
                .map(Placement::step)
                .collect(Collectors.toMap(Step::id, step -> step));
        return plan.steps().stream()
                        .anyMatch(it -> steps.containsKey(it.id())
                                && hosts.runs(hosts.named(it.host()))
                                && Interrupting.is(
                                        steps.get(it.id()),
                                        hosts.named(it.host()),
                                        plan.fleet().cluster(),
                                        plan.ops().apply(it)))
                && !stopsAll(plan);
    }
}
