package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Secret;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Source;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A kubeconfig for a person, whose certificate the cluster's authority signs. */
public final class PersonalKubeconfig {
    static final Read.File KEY = Read.secret(CaFiles.CLUSTER.key());
    static final String ADMINISTRATOR = "kubernetes-admin";

    /** The group of administrators, and the name of its ClusterRoleBinding. */
    public static final String ADMINISTRATORS = "kubeadm:cluster-admins";

    /** What is read of the masters. */
    public static final List<Read<?>> READS = List.of(KEY, Read.text(CaFiles.CLUSTER.certificate()));

    private PersonalKubeconfig() {}

    /** The path of the binding of {@link #ADMINISTRATORS} in the API. */
    public static String binding(Cluster cluster) {
        return "/apis/rbac.authorization.k8s.io/" + (cluster.kubernetes().atLeast(1, 8) ? "v1" : "v1beta1")
                + "/clusterrolebindings/" + ADMINISTRATORS;
    }

    /** Checks what the certificate is to say. */
    public static LeafRequest request(String user, Duration life, String... groups) {
        if (life.compareTo(Duration.ofMinutes(1)) < 0 || life.toDays() > 36_500) {
            throw new IllegalArgumentException(
                    "the certificate's lifetime must be one minute to 36500 days, not " + Shown.time(life));
        }
        Stream.concat(Stream.of(user), Stream.of(groups))
                .filter(name ->
                        name.isBlank() || name.length() > 64 || name.chars().anyMatch(Character::isISOControl))
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException(
                            "the name of a user or group must be one line of 1 to 64 characters, not "
                                    + Shown.quoted(name));
                });
        return LeafRequest.client(user, groups).validity(life);
    }

    public static Secret of(LeafRequest request, Fleet fleet, Source source) {
        var cluster = fleet.cluster();
        if (OutsideAuthority.outside(cluster)) {
            throw ErrorCode.UNSUPPORTED.exception(
                    "an external CA signs the certificates of " + cluster.name(),
                    "ask that CA for the user's certificate");
        }
        var master = signer(fleet).orElseThrow(() -> ErrorCodes.noMasterHas(fleet, KEY.path()));
        return Kubeconfig.withClient(
                cluster.name(),
                "https://" + cluster.endpoint().hostPort(),
                master.text(CaFiles.CLUSTER.certificate()), // both authorities of a rotation
                request.commonName(),
                issue(request, master, cluster, source));
    }

    /**
     * A master's admin.conf with a new certificate and key. Where kha cannot sign, it is the file itself.
     *
     * @param bound whether the API has the binding of {@link #ADMINISTRATORS}. Without it, only the groups of admin.conf have rights
     */
    public static Secret administrator(Secret admin, boolean bound, Fleet fleet, Source source) {
        var cluster = fleet.cluster();
        var certificate = CertificateText.in(admin.revealText());
        var end = Expiry.of(certificate);
        var master = signer(fleet).filter(_ -> !OutsideAuthority.outside(cluster));
        if (end.isPresent() && master.isPresent()) {
            var groups = bound ? List.of(ADMINISTRATORS) : LeafCheck.groups(certificate);
            return reissued(admin, groups, master.get(), cluster, source);
        }
        if (end.isPresent() && !end.get().isAfter(source.now())) {
            throw ErrorCode.CERTIFICATE_PROBLEM.exception(
                    "the certificate in " + Kubeconfig.ADMIN + " expired at " + end.get()
                            + ", and no master that answers has the CA's key to issue another",
                    OutsideAuthority.outside(cluster)
                            ? OutsideAuthority.REMEDY + ". Then renew the certificates"
                            : "make a master reachable that has " + KEY.path());
        }
        return admin;
    }

    /** A master's admin.conf with a new key, and a certificate for a year that the master's CA signs. */
    static Secret reissued(Secret admin, List<String> groups, Seen master, Cluster cluster, Source source) {
        var request = LeafRequest.client(ADMINISTRATOR, groups.toArray(String[]::new))
                .validity(
                        Collections.min(List.of(LeafRequest.YEAR, cluster.pki().leafValidity())));
        return Kubeconfig.withClient(admin, issue(request, master, cluster, source));
    }

    /** Whether admin.conf itself depends on the binding of {@link #ADMINISTRATORS}, as it does from kubeadm 1.29 on. */
    public static boolean isBound(Secret admin) {
        var certificate = CertificateText.in(admin.revealText());
        return Expiry.of(certificate).isPresent()
                && LeafCheck.groups(certificate).contains(ADMINISTRATORS);
    }

    private static Optional<Seen> signer(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .map(fleet::seen)
                .filter(master -> Known.orElse(() -> master.get(KEY).secret() != null, false))
                .findFirst();
    }

    private static Leaf issue(LeafRequest request, Seen master, Cluster cluster, Source source) {
        var key = Objects.requireNonNull(master.get(KEY).secret());
        var ca = CertificateAuthority.of(master.text(CaFiles.CLUSTER.certificate()), key);
        return CaFiles.issuer(source, cluster).leaf(ca, request, source.now());
    }
}
