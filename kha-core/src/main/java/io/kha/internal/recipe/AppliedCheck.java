package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.node.VersionsCheck;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.regex.Pattern;

/** Checks in the cluster's history that the last apply has finished, and that it was of this definition. */
final class AppliedCheck extends NamedCheck implements ClassifyingCheck {
    /** Settings that only steer a run or say where files come from, and those that other checks compare with the cluster itself. */
    private static final Pattern UNCOMPARED =
            Pattern.compile("(maintenance|downloads|programs|pools\\.[^.]+\\.(hosts|holdVersion))(\\..*)?");

    private static final Pattern CA = Pattern.compile("pki\\.\\w+Ca(\\..*)?");

    AppliedCheck() {
        super("definition/applied", Cluster::hosts, new UnfinishedPart()::reads);
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var history = History.of(fleet);
        var unfinished = history.newest().filter(last -> !last.ended() && !History.isRestore(last));
        if (unfinished.isPresent()) {
            return List.of(unfinished(unfinished.get(), fleet));
        }
        var edited = history.unappliedEdits(fleet).stream()
                .map(Highlight::subject)
                .filter(setting -> !UNCOMPARED.matcher(setting).matches())
                .distinct()
                .toList();
        // Only a rotation installs another CA, and it leaves no entry in the history.
        boolean rotate = edited.stream().anyMatch(CA.asMatchPredicate())
                && CaFiles.of(fleet.cluster()).stream().anyMatch(ca -> ca.awaitsRotation(fleet));
        if (!rotate) {
            edited = edited.stream().filter(CA.asMatchPredicate().negate()).toList();
        }
        if (edited.isEmpty()) {
            return List.of();
        }
        var what = "the definition has edits that are not applied: " + Lists.few(edited);
        var remedy = rotate
                ? Remedies.of("to switch to the definition's CA, use ", Remedy.ROTATE)
                : Remedy.APPLY.as("apply a plan");
        return List.of(new Finding(warning(fleet, "", what, remedy), Kind.UNAPPLIED));
    }

    /** The apply is a root cause on the hosts where it has left work half done. */
    private Finding unfinished(History.Entry apply, Fleet fleet) {
        var hosts = fleet.answering(fleet.cluster().hosts()).stream()
                .filter(host -> UnfinishedPart.markers().stream()
                        .anyMatch(it -> fleet.seen(host).get(it).exists()))
                .map(Host::name)
                .toList();
        var what = "the apply of " + Highlights.named(apply) + " has not finished";
        var it = warning(fleet, "", what, Remedies.of("unless it is still running, ", VersionsCheck.remedy(fleet)))
                .withCode(ErrorCode.UNFINISHED_WORK);
        var finding = new Finding(it, Kind.UNAPPLIED);
        return hosts.isEmpty() ? finding : finding.root(Rank.UNFINISHED, hosts, finding.summary());
    }
}
