package io.kha.internal.recipe.rotation;

import io.kha.Cluster;
import io.kha.Rotation;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.PemText;
import io.kha.internal.pki.ServiceAccountKeys;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.components.Components.NewKeys;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The files of a key under rotation. The usual file of trust gets both certificates, the signer's first; masters keep the old and the new aside. */
record RotatedKey(Rotation.Key key) {

    Optional<CaFiles> authority() {
        return CaFiles.of(key);
    }

    /** The step that puts the new key aside. */
    StepId step() {
        return switch (key) {
            case CLUSTER_CA -> StepId.STAGE_CLUSTER_CA;
            case FRONT_PROXY_CA -> StepId.STAGE_FRONT_PROXY_CA;
            case ETCD_CA -> StepId.STAGE_ETCD_CA;
            case SERVICE_ACCOUNTS -> StepId.STAGE_SERVICE_ACCOUNTS;
        };
    }

    String trusted() {
        return authority().map(CaFiles::certificate).orElse(PkiFiles.TOKEN_PUBLIC_KEY);
    }

    private String signing() {
        return authority().map(CaFiles::key).orElse(PkiFiles.TOKEN_KEY);
    }

    private String aside(String name) {
        return RotationNote.FOLDER + this + "-" + name;
    }

    /** The files that only the rotation needs. */
    List<String> temporary() {
        return List.of(aside("old.pem"), aside("new.key"), aside("new.pem"), RotationNote.SIGNER);
    }

    /** All that a master can have of this key. */
    List<String> files(Cluster cluster) {
        return authority().map(CaFiles.of(cluster)::contains).orElse(true)
                ? Lists.concat(List.of(signing(), trusted()), temporary())
                : List.of();
    }

    String before(Fleet fleet) {
        return keeper(fleet).text(aside("old.pem")).strip() + "\n";
    }

    String after(Fleet fleet) {
        return keeper(fleet).text(aside("new.pem"));
    }

    /** The first master that has the new key; one that has yet to join has none. */
    private Seen keeper(Fleet fleet) {
        var masters = fleet.cluster().masters();
        return masters.stream()
                .map(fleet::seen)
                .filter(this::isMade)
                .findFirst()
                .orElseGet(() -> fleet.seen(masters.getFirst()));
    }

    /** Whether the definition gives another authority than the one that the rotation has put aside. */
    boolean isOtherThanGiven(Fleet fleet) {
        return isMade(keeper(fleet))
                && authority()
                        .flatMap(ca -> ca.given(fleet.cluster()))
                        .filter(given -> !CaFiles.read(given).certificate().equals(after(fleet)))
                        .isPresent();
    }

    /** Whether a host has a CA or public key that is neither the old nor the new one of a running master. */
    boolean isForeign(Seen host, Seen master) {
        if (!host.file(trusted()).isFile()
                || host.file(trusted()).sha256().equals(master.file(trusted()).sha256())) {
            return false;
        }
        var first = host.text(trusted()).split("-----END", 2)[0].strip();
        return Stream.of(trusted(), aside("old.pem")).map(master::text).noneMatch(own -> own.contains(first));
    }

    boolean isLost(Seen master) {
        return !master.file(trusted()).exists() || !master.file(signing()).exists();
    }

    boolean isMade(Seen master) {
        return master.file(aside("new.pem")).exists();
    }

    /** The reads for {@link #hasEnded} and {@link #knownTo}. */
    Stream<Read<?>> endReads() {
        return publicFiles().map(Read::text);
    }

    private Stream<String> publicFiles() {
        return Stream.of(trusted(), aside("old.pem"), aside("new.pem"));
    }

    /** The CAs or public keys that a master trusts or has aside. */
    List<String> knownTo(Seen master) {
        return publicFiles().map(master::text).flatMap(RotatedKey::blocks).toList();
    }

    static Stream<String> blocks(String pem) {
        return PemText.base64(pem, "");
    }

    /** Whether a master trusts only the key that another still has aside, and has cleared its own copy. */
    boolean hasEnded(Seen master, Seen other) {
        var next = other.text(aside("new.pem"));
        return !next.isEmpty()
                && master.text(trusted()).equals(next)
                && master.text(aside("new.pem")).isEmpty();
    }

    /** Gives a master the new key. The last file shows that all are there. */
    List<Op> make(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        ops.add(write(aside("old.pem"), "0644", later(fleet, "a copy of " + trusted(), () -> seen.text(trusted()))));
        if (key == Rotation.Key.CLUSTER_CA) {
            ops.add(write(
                    RotationNote.SIGNER,
                    "0644",
                    fleet.cells().content(CaFiles.CLUSTER.cell(fleet), ca -> Content.of(ca.certificate()))));
        }
        ops.add(write(aside("new.key"), "0600", fleet.cells().content(next(fleet), pair -> Content.of(pair.key()))));
        ops.add(write(
                aside("new.pem"), "0644", fleet.cells().content(next(fleet), pair -> Content.of(pair.certificate()))));
        return ops;
    }

    /** The pair that a master has already, else the definition's, else a new pair. */
    private Cells.Cell<Leaf> next(Fleet fleet) {
        return new Cells.Cell<>(
                "rotation/" + this,
                authority()
                        .flatMap(ca -> ca.given(fleet.cluster()))
                        .map(given -> "the definition's CA "
                                + CertificateText.read(CaFiles.read(given).certificate())
                                        .getFirst()
                                        .getSubjectX500Principal())
                        .orElse("made by kha for this rotation"),
                making -> {
                    for (var master : fleet.cluster().masters()) {
                        var seen = fleet.seen(master);
                        if (isMade(seen)) {
                            return new Leaf(
                                    seen.text(aside("new.pem")),
                                    Objects.requireNonNull(
                                            seen.get(Read.secret(aside("new.key")))
                                                    .secret(),
                                            master + " has lost " + aside("new.key")));
                        }
                    }
                    if (authority().isEmpty()) {
                        var keys = ServiceAccountKeys.make(making::rsa);
                        return new Leaf(keys.publicKey(), keys.privateKey());
                    }
                    var ca = authority().get().next(making, fleet.cluster());
                    return new Leaf(ca.certificate(), ca.key());
                });
    }

    /** Has a master sign with the new key. */
    List<Op> sign(Seen seen, Fleet fleet) {
        var ops = new ArrayList<>(List.of(write(
                signing(), "0600", fleet.cells().content(next(fleet), pair -> Content.of(pair.key())))));
        if (key == Rotation.Key.CLUSTER_CA) {
            ops.add(write(
                    RotationNote.SIGNER,
                    "0644",
                    fleet.cells().content(next(fleet), pair -> Content.of(pair.certificate()))));
        }
        ops.addAll(trust(Rotation.ISSUE_NEW, seen, fleet));
        return ops;
    }

    /** What hosts trust after a stage. */
    String trustedAfter(Rotation stage, Fleet fleet) {
        return switch (stage) {
            case TRUST_BOTH -> before(fleet) + after(fleet);
            case ISSUE_NEW -> after(fleet) + before(fleet);
            case DISTRUST_OLD -> after(fleet);
        };
    }

    /** Writes that on a host that has the file. */
    List<Op> trust(Rotation stage, Seen seen, Fleet fleet) {
        var file = seen.file(trusted());
        return !file.isFile()
                ? List.of()
                : List.of(write(
                        trusted(),
                        file.mode(),
                        later(
                                fleet,
                                (stage == Rotation.DISTRUST_OLD ? "only the new " : "the old and the new ") + this,
                                () -> trustedAfter(stage, fleet))));
    }

    /** Plans name such a text, which says more than its lines of base64. */
    private static Content later(Fleet fleet, String what, Supplier<String> text) {
        return fleet.cells().content(new Cells.Cell<>(what, what, _ -> text.get()), Content::of);
    }

    private static Op write(String path, String mode, Content content) {
        return NeededOps.written(path, mode, content);
    }

    @Override
    public String toString() {
        return NewKeys.word(key);
    }
}
