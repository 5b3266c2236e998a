package io.kha.internal.recipe;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.removal.HostReset;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Failures;
import io.kha.internal.step.Fleet;
import io.kha.step.Recipe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Binds a plan to the cluster that it was made for. */
public final class PlanIdentity {
    private PlanIdentity() {}

    /** Gives a plan its cluster's identity, and warns of hosts that its recipe would reset if they were that cluster's. */
    public static Plan identified(Plan plan, Recipe recipe, Fleet fleet) {
        var ownership = new Ownership(fleet);
        var warnings = recipe.placements().stream()
                .filter(placement -> placement.step() instanceof HostReset)
                .flatMap(placement -> placement.where().apply(plan.cluster()).stream())
                .flatMap(host -> ownership.whyNotReset(host).stream())
                .filter(why -> plan.errors().stream()
                        .noneMatch(it -> it.where().equals(why.where()) || it.code() == ErrorCode.OTHER_CLUSTER))
                .map(why -> Remedies.of(why)
                        .error(
                                ErrorCode.OTHER_CLUSTER,
                                plan.cluster().wording(),
                                "",
                                "not reset, because " + why.what())
                        .as(Diagnostic.Severity.WARNING, why.where()))
                .toList();
        var parts = PlanInternals.parts(plan.plus(warnings));
        parts.identity = Known.orEmpty(
                        () -> ownership.witnesses().stream().findFirst().map(ownership::of))
                .map(identity -> identity.names().collect(Collectors.joining(" ")))
                .orElse("");
        return PlanInternals.plan(parts);
    }

    /** Refuses a plan that was made for another cluster than the hosts have now. */
    public static Optional<Diagnostic> otherCluster(Plan plan, Fleet fleet) {
        var ownership = new Ownership(fleet);
        var planned = plan.identity().stream()
                .flatMap(names -> Stream.of(names.split(" ")))
                .toList();
        var taken = plan.cluster().masters().stream()
                .filter(master -> Ownership.hasOtherName(master, fleet))
                .flatMap(master -> Ownership.refusal(master, fleet).stream())
                .findFirst();
        if (taken.isPresent()
                && !planned.isEmpty()
                && Known.orElse(ownership::witnesses, List.of()).isEmpty()) {
            return taken.map(why -> Failures.ofPlan(why.withCode(ErrorCode.OTHER_CLUSTER)));
        }
        return Known.orEmpty(() -> ownership.witnesses().stream().findFirst())
                .filter(host -> {
                    var now = ownership.of(host);
                    return planned.isEmpty()
                            ? plan.destroys().stream()
                                            .map(Loss::kind)
                                            .anyMatch(List.of(Loss.HOST, Loss.ETCD_DATA)::contains)
                                    && now.id().isPresent()
                            : now.names().findAny().isPresent()
                                    && Stream.concat(now.names(), now.authorities().stream())
                                            .noneMatch(planned::contains);
                })
                .map(host -> Retry.after(Failures.of(
                        ErrorCode.OTHER_CLUSTER,
                        host.name(),
                        "plan",
                        "the plan was not made for the cluster that the hosts have now (" + ownership.of(host)
                                + "), although the name is the same",
                        "plan again, and read the new plan before you apply it")));
    }
}
