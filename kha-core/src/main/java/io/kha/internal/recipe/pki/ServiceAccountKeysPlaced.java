package io.kha.internal.recipe.pki;

import io.kha.Host;
import io.kha.internal.pki.ServiceAccountKeys;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Cells.Cell;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** Puts the key pair for service-account tokens on every master. The public key is written last and shows that both files exist. */
public final class ServiceAccountKeysPlaced extends FixedReadsStep {
    private static final String KEY = PkiFiles.TOKEN_KEY;
    private static final String PUBLIC = PkiFiles.TOKEN_PUBLIC_KEY;

    public ServiceAccountKeysPlaced() {
        super(
                StepId.PKI_SERVICE_ACCOUNTS,
                "the service account keys are installed",
                List.of(Read.file(KEY), Read.file(PUBLIC), RotationNote.READ));
    }

    private static List<Host> keepers(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .filter(m -> KeyFiles.hasPair(fleet.seen(m), PUBLIC, KEY, fleet))
                .toList();
    }

    /** Whether the masters have different files at a path. */
    private static boolean differ(List<Host> keepers, String path, Fleet fleet) {
        return keepers.stream()
                        .map(m -> fleet.seen(m).file(path).sha256())
                        .filter(digest -> !digest.isEmpty()) // a file that is only planned has no digest yet
                        .distinct()
                        .count()
                > 1;
    }

    /** Refuses when a running cluster has lost one or both keys. kha puts no new keys in their place. */
    private static Optional<Decision> lost(Fleet fleet) {
        var holder = fleet.answering(fleet.cluster().masters()).stream()
                .filter(m -> fleet.seen(m).file(KEY).exists()
                        && !KeyFiles.isEmpty(fleet.seen(m).file(KEY)))
                .findFirst();
        return ControlPlane.existingCluster(fleet)
                .map(user -> Decision.refused(
                        holder.orElse(user).name(),
                        (holder.isPresent()
                                        ? "the host has " + KEY + " but no " + PUBLIC + " as a regular file"
                                        : "no master that answers has " + KEY)
                                + ", and the cluster signs its tokens with this key (" + user + ")",
                        holder.isPresent()
                                ? "restore the public key: openssl pkey -in " + KEY + " -pubout -out " + PUBLIC
                                : "restore " + KEY + " and " + PUBLIC + " on one master"));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var keepers = keepers(fleet);
        if ((differ(keepers, PUBLIC, fleet) || differ(keepers, KEY, fleet))
                && RotationNote.underWay(fleet).isEmpty()) {
            return Decision.refused(
                    seen.host().name(),
                    "the masters have different service-account keys: " + keepers,
                    "find out which keys the cluster uses (apiserver's flag --service-account-key-file), and remove both files of the key pair (private and public key) on the masters that have other keys");
        }
        var key = seen.file(KEY);
        if (keepers.contains(seen.host())
                && key.mode().equals("0600")
                && key.owner().equals(NeededOps.ROOT)) {
            return Decision.satisfied();
        }
        var lost = keepers.isEmpty() ? lost(fleet) : Optional.<Decision>empty();
        if (lost.isPresent()) {
            return lost.get();
        }
        if (keepers.isEmpty() && !ControlPlane.allAnswer(fleet)) {
            return Reported.refused(
                    fleet,
                    PUBLIC,
                    "some masters" + Repairs.silence(fleet.cluster().masters(), fleet)
                            + ", and one of them may have this file",
                    Repairs.backOrForgotten(fleet.cluster().masters(), fleet));
        }
        var keeper = keepers.stream().findFirst();
        var cell = cell(fleet, keeper);
        var both = keeper.filter(_ -> RotationNote.of(fleet).isPresent())
                .map(master -> fleet.seen(master).text(PUBLIC));
        return Decision.change(
                "the keys are missing",
                NeededOps.written(KEY, "0600", fleet.cells().content(cell, k -> Content.of(k.privateKey()))),
                NeededOps.written(
                        PUBLIC, "0600", fleet.cells().content(cell, k -> Content.of(both.orElse(k.publicKey())))));
    }

    private static Cell<ServiceAccountKeys> cell(Fleet fleet, Optional<Host> keeper) {
        var origin = keeper.filter(m ->
                        !fleet.seen(m).file(KEY).sha256().isEmpty()) // a file that is only planned has no digest yet
                .map(m -> "the keys that " + m + " has")
                .orElse("new keys");
        return new Cell<>("service-account-keys", origin, making -> {
            if (keeper.isEmpty()) {
                return ServiceAccountKeys.make(making::rsa);
            }
            var key = fleet.seen(keeper.get()).get(Read.secret(KEY)).secret();
            if (key == null) {
                throw new IllegalStateException(keeper.get() + ": " + KEY + " is gone");
            }
            return ServiceAccountKeys.of(key);
        });
    }
}
