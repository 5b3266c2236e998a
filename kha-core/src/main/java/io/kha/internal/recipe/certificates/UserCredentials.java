package io.kha.internal.recipe.certificates;

import static io.kha.internal.recipe.certificates.PersonalKubeconfig.ADMINISTRATORS;

import io.kha.Secret;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.step.Cells.Cell;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The credentials of a master's users: a {@link PersonalKubeconfig} for each, or copies of admin.conf where kha cannot sign one or it would
 * have no rights.
 *
 * @param renewing whether only what expires may change
 * @param bindingFollows whether a later step of the recipe gives the administrators' group its rights
 */
record UserCredentials(Secret admin, Seen master, Fleet fleet, boolean renewing, boolean bindingFollows) {
    static final List<Read<?>> READS =
            List.of(Read.text(CaFiles.CLUSTER.certificate()), Read.file(CaFiles.CLUSTER.key()));

    private static final Duration DAY = Duration.ofDays(1);

    /** A longer {@code pki.renewBefore} could make a new certificate due at once. */
    private static final Duration EARLIEST = Duration.ofDays(180);

    private KubeconfigFields fields() {
        return KubeconfigFields.of(admin.revealText());
    }

    private Optional<String> certificate(KubeconfigFields kubeconfig) {
        return kubeconfig.administrator(fields().authorities());
    }

    /** Whether a user's kubeconfig needs no change. */
    boolean areIn(KubeconfigFields theirs) {
        if (theirs.includes(fields())) {
            return renewing || !isPersonal(theirs);
        }
        return theirs.includesClusterOf(fields())
                && certificate(theirs).filter(this::isGood).isPresent();
    }

    /** The content of a user's kubeconfig, which an edit makes from a new one. */
    Content content(String user, KubeconfigFields theirs, UnaryOperator<String> edit) {
        if (!isPersonal(theirs)) {
            return Content.of(Secret.of(edit.apply(admin.revealText())));
        }
        var cell = new Cell<Secret>(
                "kubeconfig/" + user + "@" + master.host(),
                "a new certificate",
                making -> PersonalKubeconfig.reissued(admin, List.of(ADMINISTRATORS), master, fleet.cluster(), making));
        return fleet.cells().content(cell, fresh -> Content.of(Secret.of(edit.apply(fresh.revealText()))));
    }

    /** A first kubeconfig need not wait for the group's binding, which the same apply creates. A copy that works does. */
    private boolean isPersonal(KubeconfigFields theirs) {
        return signer().isPresent()
                && (PersonalKubeconfig.isBound(admin)
                        || (theirs.lines().isEmpty() && bindingFollows && !fleet.postpones(StepId.RBAC_ADMINS.id()))
                        || certificate(theirs)
                                .filter(UserCredentials::isInGroup)
                                .isPresent()
                        || (!renewing && hasBinding()));
    }

    private static boolean isInGroup(String certificate) {
        return LeafCheck.groups(certificate).equals(List.of(ADMINISTRATORS));
    }

    /** The API may have been down when the plan was made. */
    private boolean hasBinding() {
        var binding = new Read.Api(PersonalKubeconfig.binding(fleet.cluster()));
        return !fleet.leavesOut(StepId.KUBEADM_KUBECTL_USERS.id(), master.host())
                && Known.asked(() -> ApiLists.object(fleet.advisory(), binding).isPresent())
                        .orElse(false);
    }

    /** An upgrade or a renewal that has renewed admin.conf renews the users' certificates too. */
    private boolean isGood(String certificate) {
        var life = Lifetimes.first(certificate);
        var renewBefore = Collections.min(List.of(fleet.cluster().pki().renewBefore(), EARLIEST));
        var request = LeafRequest.client(PersonalKubeconfig.ADMINISTRATOR);
        return isInGroup(certificate)
                && life.length().compareTo(LeafRequest.YEAR.plus(DAY)) < 0
                && certificate(fields())
                        .filter(own -> Lifetimes.first(own)
                                .begin()
                                .isBefore(life.begin().plus(DAY)))
                        .isPresent()
                && signer().filter(ca -> LeafCheck.reasonToRenew(certificate, request, ca, fleet.now(), renewBefore)
                                .isEmpty())
                        .isPresent();
    }

    /** The certificate of the CA that can sign on this master. Only during a rotation does it take the key to tell which. */
    private Optional<String> signer() {
        if (OutsideAuthority.outside(fleet.cluster())
                || certificate(fields()).isEmpty()
                || !master.file(CaFiles.CLUSTER.key()).isFile()) {
            return Optional.empty();
        }
        var ca = master.text(CaFiles.CLUSTER.certificate());
        if (fields().authorities().size() > 1 && !ca.isEmpty()) {
            var key = Objects.requireNonNull(master.get(PersonalKubeconfig.KEY).secret());
            ca = CertificateAuthority.of(ca, key).certificate();
        }
        return Optional.of(ca)
                .filter(it -> Expiry.of(it).filter(fleet.now()::isBefore).isPresent());
    }
}
