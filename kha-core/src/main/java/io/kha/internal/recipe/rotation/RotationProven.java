package io.kha.internal.recipe.rotation;

import io.kha.Rotation;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.recipe.certificates.CertificatesCheck;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks a host's files, whatever the markers say: at the end of a stage, and again before the next, which may come days later. */
record RotationProven(Rotation stage) implements BuiltInStep {
    @Override
    public String id() {
        return StepId.STAGE_PROVEN.in(stage);
    }

    @Override
    public String title() {
        return "the host's certificates match the rotation stage";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(CertificatesCheck.readsOf(scope));
        for (var key : RotationRecipe.ALL) {
            reads.addAll(List.of(Read.file(key.trusted()), Read.text(key.trusted())));
            key.temporary()
                    .forEach(path -> reads.addAll(
                            path.endsWith(".pem")
                                    ? List.of(Read.file(path), Read.text(path))
                                    : List.of(Read.file(path))));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var behind = RotationNote.keysIn(stage, fleet).stream()
                .flatMap(key -> behind(new RotatedKey(key), seen, fleet))
                .toList();
        return behind.isEmpty() || RotationJoined.isUnjoinedMaster(seen, fleet.cluster())
                ? Decision.satisfied()
                : StaleMasters.refusal(fleet) // then the stage and its keys may be that master's
                        .orElseGet(() -> Reported.refused(
                                fleet,
                                seen.host().name(),
                                "these files were not updated by the rotation stage " + Remedy.spelled(stage, fleet),
                                String.join(", ", behind),
                                Remedies.of(
                                        Remedies.command(seen.host(), "rm -f " + RotationStep.MARKERS + "*")
                                                .as("remove " + RotationStep.MARKERS + "* on the host, and "),
                                        Remedy.ROTATE_STAGE.of(stage).as("apply that stage again"))));
    }

    private Stream<String> behind(RotatedKey key, Seen seen, Fleet fleet) {
        // Older kubeadm gives a joining worker the bundle of cluster-info, in the first stage's order. Only a signer
        // depends on the order.
        var orders = stage == Rotation.ISSUE_NEW && !fleet.cluster().masters().contains(seen.host())
                ? List.of(stage, Rotation.TRUST_BOTH)
                : List.of(stage);
        var trust = Stream.of(key.trusted())
                .filter(path -> seen.file(path).exists()
                        && orders.stream().noneMatch(order -> seen.text(path).equals(key.trustedAfter(order, fleet))));
        if (stage != Rotation.ISSUE_NEW || key.authority().isEmpty()) {
            return trust;
        }
        return Stream.concat(
                trust,
                CertificatesCheck.paths(seen.host(), fleet.cluster()).stream().filter(path -> {
                    var leaf = seen.get(new Read.Certificates(path));
                    return LeafCheck.isLeafOf(leaf, key.before(fleet)) && !LeafCheck.isLeafOf(leaf, key.after(fleet));
                }));
    }

    /** Files that the plan is about to write are checked by the apply. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED
                ? Decision.satisfied()
                : BuiltInStep.super.bound(seen, fleet, unknown);
    }
}
