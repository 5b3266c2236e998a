package io.kha;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides whether the caller has agreed to all that a plan destroys. */
final class Consent {
    private Consent() {}

    /** Returns the plan with these losses accepted too. */
    static Plan to(Plan plan, Predicate<Loss> losses) {
        return plan.with(parts -> parts.accepted = parts.accepted.or(losses));
    }

    static Plan toAll(Plan plan) {
        return to(plan, _ -> true);
    }

    /** A restore asks for etcd's data to be replaced, and for hosts that do not fit the new data to be wiped. */
    static Plan toRestore(Plan plan) {
        return to(
                plan, loss -> loss.kind().equals(Loss.ETCD_DATA) || loss.kind().equals(Loss.HOST));
    }

    /**
     * Returns the plan to apply. Its remaining plans need no new consent, although they may list a loss on another host.
     *
     * @throws KhaException if the plan has a loss that is neither accepted nor asked for by the definition
     */
    static Plan required(Plan plan) {
        if (!plan.isDestructive() || plan.isForAnotherDefinition()) { // the latter fails with a better reason
            return plan;
        }
        var accepted = plan.parts.accepted;
        var left = plan.destroysBeyond().stream()
                .filter(loss -> !accepted.test(loss) && !isAskedFor(loss, plan.cluster()))
                .toList();
        if (!left.isEmpty()) {
            throw refusal(plan.cluster().name(), left);
        }
        return toAll(plan);
    }

    private static boolean isAskedFor(Loss loss, Cluster cluster) {
        return cluster.leaving().stream().anyMatch(host -> host.name().equals(loss.host()))
                || cluster.addons().purged().contains(loss.addon());
    }

    private static KhaException refusal(String cluster, List<Loss> losses) {
        var line = losses.stream().allMatch(Loss::isAcceptable)
                ? Remedy.ACCEPT_LOSSES.of(
                        losses.stream().map(Loss::kind).distinct().sorted().toList())
                : Remedy.ACCEPT_ALL_LOSSES.of(cluster);
        var remedy = Remedies.of("if these losses are intended, add this line before the apply: ", line);
        var headline = "nothing was changed, because the plan has losses that the program has not accepted";
        var listed = LossText.lines(losses);
        var error =
                remedy.error(ErrorCode.LOSS_NOT_ACCEPTED, Wording.JAVA, "", headline, listed.toArray(String[]::new));
        var message = listed.stream().collect(Collectors.joining("\n  ", headline + ":\n  ", "\n" + error.remedy()));
        return KhaException.about(error, message, null);
    }
}
