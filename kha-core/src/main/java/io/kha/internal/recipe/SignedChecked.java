package io.kha.internal.recipe;

import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;

/** Refuses certificates of outside authorities that are missing or would not work. */
final class SignedChecked implements Step {
    @Override
    public String id() {
        return "binaries/signed";
    }

    @Override
    public String title() {
        return "the signed certificates fit";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Signed.reads(scope.host(), scope.cluster());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var leaves = Identities.all(seen.host(), cluster);
        if (leaves.stream().allMatch(leaf -> Signed.isMissing(leaf, seen, cluster))) {
            return Decision.refused(seen.host().name(), "the host has no signed certificates yet", Signed.REMEDY);
        }
        var troubles = leaves.stream()
                .flatMap(leaf -> Signed.trouble(leaf, seen, fleet, Duration.ZERO)
                        .map(what -> Signed.file(leaf, seen.host(), cluster, ".crt") + ": " + what)
                        .stream())
                .toList();
        return troubles.isEmpty()
                ? Decision.satisfied()
                : Decision.refused(seen.host().name(), String.join("; ", troubles), Signed.REMEDY);
    }
}
