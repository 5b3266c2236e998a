package io.kha.internal.recipe.pki;

import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Cells.Cell;
import io.kha.internal.step.Fleet;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * A leaf certificate on a host, {@code path.crt} and {@code path.key}. A renewal first removes the certificate and writes the new one
 * last. So a certificate is never next to the key of another, even after a crash.
 */
public record LeafFiles(String path, CaFiles ca, LeafRequest request) {
    /** Adds the operations that renew certificates which are wrong or expire soon, and returns the reasons. */
    public static String renewal(List<LeafFiles> leaves, Seen seen, Fleet fleet, Duration renewBefore, List<Op> ops) {
        var reasons = new LinkedHashSet<String>();
        for (var leaf : leaves) {
            leaf.reason(seen, fleet, renewBefore).ifPresent(reason -> {
                reasons.add(reason);
                ops.addAll(leaf.ops(seen, fleet));
            });
        }
        return String.join(", ", reasons);
    }

    /**
     * How long before its expiry an apply renews a certificate on a host. An upgrade renews all but those that are new or end with their
     * CA, as kubeadm's does.
     */
    public static Duration renewBefore(Seen seen, Fleet fleet) {
        var pki = fleet.cluster().pki();
        var now = fleet.advisory();
        // The masters need not wait for a worker's certificates.
        boolean upgrade = Known.orElse(
                () -> Pending.unitUpgrade(UnitProgram.KUBELET, now.seen(seen.host()), now.cluster())
                        || Pending.upgrade(now),
                false);
        var unlessNew = pki.leafValidity().minusDays(1);
        return upgrade && unlessNew.compareTo(pki.renewBefore()) > 0 ? unlessNew : pki.renewBefore();
    }

    /** The most that can follow while a certificate is {@link #unsettled}. */
    public static Decision mayRenew(List<LeafFiles> leaves, Seen seen, Fleet fleet) {
        return Decision.change(
                "only if another CA signed the certificate",
                leaves.stream().flatMap(leaf -> leaf.ops(seen, fleet).stream()).toList());
    }

    public String certificate() {
        return path + ".crt";
    }

    public String key() {
        return path + ".key";
    }

    public List<Read<?>> reads() {
        return List.of(Read.text(certificate()), Read.file(certificate()), Read.file(key()), KeyFiles.READ);
    }

    /**
     * The reason to renew the certificate, in words; empty if it is still good.
     *
     * @param renewBefore how long before its end a certificate is renewed
     */
    public Optional<String> reason(Seen seen, Fleet fleet, Duration renewBefore) {
        var certificate = seen.get(Read.text(certificate()));
        if (OutsideAuthority.outside(fleet.cluster())) {
            return OutsideAuthority.certificate(this, seen.host(), fleet.cluster())
                    .filter(signed -> !signed.equals(certificate.text()))
                    .map(_ -> "a certificate was signed");
        }
        var key = seen.file(key());
        if (certificate.text() == null || !key.isFile()) {
            return Optional.of("the certificate or its key is missing");
        }
        if (!(key.mode().equals("0600") || isShared(key)) || !key.owner().equals(NeededOps.ROOT)) {
            return Optional.of("the key has the mode " + key.mode() + " and the owner " + key.owner());
        }
        return LeafCheck.reasonToRenew(
                        certificate.text(), request, seen.text(ca.certificate()), fleet.now(), renewBefore)
                .or(() -> Optional.of("the key is damaged, or does not match the certificate")
                        .filter(_ -> Known.orElse(() -> KeyFiles.areApart(seen, certificate(), key(), fleet), false)));
    }

    /** Whether etcd reads the key as {@link EtcdUser}. */
    private boolean isShared(FileState key) {
        return EtcdUser.KEYS.contains(key()) && key.mode().equals(EtcdUser.KEY_MODE);
    }

    /** A running member has to read its new key at once. A first key gets that mode when the member starts. */
    private String keyMode(Seen seen) {
        return EtcdUser.KEYS.contains(key()) && isShared(seen.file(key())) ? EtcdUser.KEY_MODE : "0600";
    }

    /** Whether the decision must wait, because the CA's certificate is only now being written. */
    public boolean unsettled(UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED && unknown.read().equals(Read.text(ca.certificate()));
    }

    /** The operations that give the certificate a new end, and keep its key. */
    public List<Op> extended(Seen seen, Fleet fleet) {
        if (OutsideAuthority.outside(fleet.cluster())) {
            return ops(seen, fleet);
        }
        var has = seen.text(certificate());
        var wanted = request.validity(fleet.cluster().pki().leafValidity());
        var cell = new Cell<String>(
                path + "@" + seen.host(),
                "a new certificate",
                making -> CaFiles.issuer(making, fleet.cluster())
                        .extended(making.value(ca.cell(fleet)), wanted, has, making.now()));
        return List.of(NeededOps.written(certificate(), "0644", fleet.cells().content(cell, Content::of)));
    }

    /** The operations that make a new certificate. */
    public List<Op> ops(Seen seen, Fleet fleet) {
        if (OutsideAuthority.outside(fleet.cluster())) {
            return OutsideAuthority.certificate(this, seen.host(), fleet.cluster())
                    .map(signed -> NeededOps.text(seen, certificate(), signed))
                    .orElse(List.of());
        }
        var cell = new Cell<Leaf>(
                path + "@" + seen.host(),
                "a new certificate",
                making -> CaFiles.issuer(making, fleet.cluster())
                        .leaf(
                                making.value(ca.cell(fleet)),
                                request.validity(fleet.cluster().pki().leafValidity()),
                                making.now()));
        var ops = new ArrayList<Op>();
        if (seen.get(Read.text(certificate())).exists()) {
            ops.add(new Op.Remove(certificate()));
        }
        ops.add(NeededOps.written(key(), keyMode(seen), fleet.cells().content(cell, leaf -> Content.of(leaf.key()))));
        ops.add(NeededOps.written(
                certificate(), "0644", fleet.cells().content(cell, leaf -> Content.of(leaf.certificate()))));
        return ops;
    }
}
