package io.kha.internal.recipe.drift;

import io.kha.Host;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.pki.KeyFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A CA or the key of service accounts, on which all hosts have to agree. Each stage of a rotation keeps the rule that holds here: every
 * host trusts the key with which most masters sign.
 *
 * @param path the file with the certificates or public keys that a host trusts
 * @param key the file with the key that a master signs with
 */
record SharedKeys(String path, String key, String name) {
    /** A master whose files fit together. */
    private record Signer(Host master, String key, Set<String> trusted) {}

    /** @param signs whether the host needs the key too */
    Optional<Drift> fault(Seen seen, boolean signs, Fleet fleet) {
        var files = KeyFiles.on(seen);
        var signers = fleet.cached(this, () -> signers(fleet));
        var trusted = files.publicKeys(path);
        if (trusted.isEmpty()) {
            return lost(path, files.has(path) ? "is damaged: it cannot be parsed" : "is missing", signers, fleet);
        }
        // Outside of a rotation the masters also trust the same keys, or no plan is accepted.
        boolean exact = signs && RotationNote.underWay(fleet).isEmpty();
        var most = Lists.grouped(signers, it -> exact ? it.trusted() : Set.of(it.key())).values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        if (!most.isEmpty()
                && !(exact ? trusted.equals(most.getFirst().trusted()) : trusts(files, most.getFirst(), fleet))) {
            return Optional.of(other(seen.host(), signs, most, 2 * most.size() > signers.size()));
        }
        if (!signs || files.match(path, key)) {
            return Optional.empty();
        }
        var what = files.hasKey(key)
                ? "does not match " + path
                : files.has(key) ? "is damaged: it has no private key" : "is missing";
        return lost(key, what, signers, fleet);
    }

    private List<Signer> signers(Fleet fleet) {
        boolean outside = OutsideAuthority.outside(fleet.cluster()) && path.endsWith(".crt");
        return fleet.answering(fleet.cluster().masters()).stream()
                .flatMap(master -> Known.orEmpty(() -> {
                            var files = KeyFiles.on(fleet.seen(master));
                            var signer = outside
                                    ? files.certificates(path).stream()
                                            .findFirst()
                                            .map(KeyFiles::publicKey)
                                    : Optional.of(files.key(key)).filter(_ -> files.match(path, key));
                            return signer.map(it -> new Signer(master, it, files.publicKeys(path)));
                        })
                        .stream())
                .toList();
    }

    /** A host may also have only the root that has signed the masters' CA. */
    private boolean trusts(KeyFiles files, Signer signer, Fleet fleet) {
        return files.publicKeys(path).contains(signer.key())
                || KeyFiles.on(fleet.seen(signer.master())).certificates(path).stream()
                        .filter(ca -> KeyFiles.publicKey(ca).equals(signer.key()))
                        .anyMatch(
                                ca -> files.certificates(path).stream().anyMatch(root -> LeafCheck.signedBy(ca, root)));
    }

    private Optional<Drift> lost(String file, String what, List<Signer> signers, Fleet fleet) {
        return Optional.of(
                signers.isEmpty() && !OutsideAuthority.outside(fleet.cluster())
                        ? new Drift(
                                file,
                                Drift.Kind.BROKEN,
                                what + ", and no master that answers has the whole pair",
                                Remedies.manual("take " + path + " and " + key + " from a backup"))
                        : new Drift(file, Drift.Kind.LOST, what, LostFiles.COPY));
    }

    /** The files are kept, because nothing could make them again. Without a majority, kha cannot tell which are the cluster's. */
    private Drift other(Host host, boolean signs, List<Signer> most, boolean majority) {
        var aside = (signs ? List.of(path, key) : List.of(path))
                .stream().map(file -> "mv " + file + " " + file + ".other").toList();
        var remedy = majority
                ? Remedies.of(
                        "run ",
                        Remedies.command(host, String.join(" && ", aside)),
                        " on the host and ",
                        Remedy.APPLY.as("apply a plan, which copies the other masters' files"))
                : Remedies.manual(
                                "find out which " + name + " the cluster uses, move the other away with its key, and ")
                        .and(Remedy.APPLY.as("apply a plan"));
        return new Drift(
                path,
                Drift.Kind.BROKEN,
                "has another " + name + " than on "
                        + Lists.few(most.stream().map(it -> it.master().name()).toList()),
                remedy);
    }
}
