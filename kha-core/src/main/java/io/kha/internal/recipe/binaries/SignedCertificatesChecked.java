package io.kha.internal.recipe.binaries;

import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Refuses certificates of outside authorities that are missing or would not work. */
public final class SignedCertificatesChecked extends FixedReadsStep {
    public SignedCertificatesChecked() {
        super(
                StepId.BINARIES_SIGNED,
                "the externally signed certificates are valid for the host",
                scope -> UnitCertificates.signedReads(scope.host(), scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var leaves = UnitCertificates.all(seen.host(), cluster);
        if (UnitCertificates.authorities(seen.host(), cluster).stream()
                .anyMatch(ca -> seen.file(ca.certificate()).exists()
                        && !OutsideAuthority.authority(ca, cluster).equals(Optional.of(seen.text(ca.certificate()))))) {
            return Decision.satisfied(); // binaries/trust refuses another authority
        }
        if (leaves.stream()
                .allMatch(leaf -> OutsideAuthority.isMissing(leaf, seen, cluster)
                        || !seen.file(leaf.key()).exists())) {
            return Decision.refused(
                    seen.host().name(), "the host has no keys with signed certificates yet", OutsideAuthority.REMEDY);
        }
        var files = new LinkedHashMap<String, List<Path>>();
        leaves.forEach(leaf -> OutsideAuthority.trouble(leaf, seen, fleet, Duration.ZERO)
                .ifPresent(what -> files.computeIfAbsent(what, _ -> new ArrayList<>())
                        .add(OutsideAuthority.file(leaf, seen.host(), cluster, ".crt"))));
        var troubles = files.entrySet().stream()
                .map(same -> same.getValue().getFirst()
                        + (same.getValue().size() > 1
                                ? " and " + (same.getValue().size() - 1) + " more"
                                : "") + ": " + same.getKey())
                .toList();
        return troubles.isEmpty()
                ? Decision.satisfied()
                : Decision.refused(seen.host().name(), String.join("; ", troubles), OutsideAuthority.REMEDY);
    }
}
