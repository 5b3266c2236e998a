package io.kha.internal.recipe.settings;

import io.kha.Diagnostic;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Trait;
import java.util.List;

/** Refuses to let an existing cluster begin to trust OIDC groups until its definition says whether they get a prefix. */
public final class UnprefixedGroups {
    private UnprefixedGroups() {}

    public static List<Diagnostic> refusals(Draft plan) {
        var fleet = plan.fleet();
        var prefix = SafeDefault.OIDC_GROUPS_PREFIX;
        if (!Trait.PLACES_FILES_OF_FLAGS.isIn(plan.recipe())
                || !prefix.isMissing(fleet.cluster())
                || !Known.asked(() -> trustsNoGroups(fleet.advisory())).orElse(false)) {
            return List.of();
        }
        return List.of(Reported.error(
                fleet,
                "kubeadm.oidc",
                "without a prefix, whoever can name a group at the issuer could become system:masters",
                Remedies.of("set ", prefix.edit(fleet.cluster())).or("or set it to \"\" for none")));
    }

    /** Groups that the apiservers know already keep their names, because RBAC bindings have them. */
    private static boolean trustsNoGroups(Fleet fleet) {
        var flags = Apiservers.existing(fleet).stream()
                .map(master -> new RunningSettings(fleet.seen(master), fleet.cluster()).apiserver())
                .filter(text -> !text.isEmpty())
                .toList();
        return !flags.isEmpty() && flags.stream().noneMatch(text -> text.contains("oidc-groups-claim"));
    }
}
