package io.kha;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The certificate authorities (CAs) of the cluster, and how long certificates are valid. kha creates each CA that is not given, once, and
 * then uses the one found on the masters. Immutable: every setter returns a new value. Values are checked when a {@link Cluster} is built.
 */
public final class Pki {
    private final Optional<Authority> clusterCa;
    private final Optional<Authority> etcdCa;
    private final Optional<Authority> frontProxyCa;
    private final Duration leafValidity;
    private final Duration caValidity;
    private final Duration renewBefore;
    private final boolean kubeletServing;

    private Pki(
            Optional<Authority> clusterCa,
            Optional<Authority> etcdCa,
            Optional<Authority> frontProxyCa,
            Duration leafValidity,
            Duration caValidity,
            Duration renewBefore,
            boolean kubeletServing) {
        this.clusterCa = clusterCa;
        this.etcdCa = etcdCa;
        this.frontProxyCa = frontProxyCa;
        this.leafValidity = leafValidity;
        this.caValidity = caValidity;
        this.renewBefore = renewBefore;
        this.kubeletServing = kubeletServing;
    }

    /** Lets kha create all authorities. The default. */
    public static Pki generated() {
        return new Pki(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ofDays(365),
                Duration.ofDays(3650),
                Duration.ofDays(30),
                false);
    }

    /** Returns the default settings with changes. */
    public static Pki of(UnaryOperator<Pki> change) {
        return change.apply(generated());
    }

    /**
     * Sets the cluster's authority from files in PEM form, which are read now. If a file cannot be read, building the cluster fails with
     * the reason.
     */
    public Pki clusterCa(Path certificate, Path key) {
        return clusterCa(Authority.of(certificate, key));
    }

    /** Sets the cluster's authority, in PEM form. */
    public Pki clusterCa(String certificate, Secret key) {
        return clusterCa(new Authority(certificate, key, ""));
    }

    private Pki clusterCa(Authority ca) {
        return new Pki(Optional.of(ca), etcdCa, frontProxyCa, leafValidity, caValidity, renewBefore, kubeletServing);
    }

    /**
     * Sets etcd's authority from files in PEM form, which are read now. If a file cannot be read, building the cluster fails with the
     * reason.
     */
    public Pki etcdCa(Path certificate, Path key) {
        return etcdCa(Authority.of(certificate, key));
    }

    /** Sets etcd's authority, in PEM form. */
    public Pki etcdCa(String certificate, Secret key) {
        return etcdCa(new Authority(certificate, key, ""));
    }

    private Pki etcdCa(Authority ca) {
        return new Pki(clusterCa, Optional.of(ca), frontProxyCa, leafValidity, caValidity, renewBefore, kubeletServing);
    }

    /**
     * Sets the front proxy's authority from files in PEM form, which are read now. If a file cannot be read, building the cluster fails
     * with the reason.
     */
    public Pki frontProxyCa(Path certificate, Path key) {
        return frontProxyCa(Authority.of(certificate, key));
    }

    /** Sets the front proxy's authority, in PEM form. */
    public Pki frontProxyCa(String certificate, Secret key) {
        return frontProxyCa(new Authority(certificate, key, ""));
    }

    private Pki frontProxyCa(Authority ca) {
        return new Pki(clusterCa, etcdCa, Optional.of(ca), leafValidity, caValidity, renewBefore, kubeletServing);
    }

    /** Sets how long the certificates that kha issues are valid. The default is 365 days. */
    public Pki leafValidity(Duration validity) {
        return new Pki(
                clusterCa,
                etcdCa,
                frontProxyCa,
                Objects.requireNonNull(validity, "leafValidity"),
                caValidity,
                renewBefore,
                kubeletServing);
    }

    /** Sets how long the authorities that kha creates are valid. The default is 3650 days. */
    public Pki caValidity(Duration validity) {
        return new Pki(
                clusterCa,
                etcdCa,
                frontProxyCa,
                leafValidity,
                Objects.requireNonNull(validity, "caValidity"),
                renewBefore,
                kubeletServing);
    }

    /** Sets how long before its expiry a certificate is renewed. The default is 30 days. */
    public Pki renewBefore(Duration before) {
        return new Pki(
                clusterCa,
                etcdCa,
                frontProxyCa,
                leafValidity,
                caValidity,
                Objects.requireNonNull(before, "renewBefore"),
                kubeletServing);
    }

    /**
     * Sets whether each kubelet serves with a certificate of the cluster's authority, which the apiservers then check. The default is
     * false: a kubelet of kubeadm signs its own. Kubelets from {@link Binaries} always have such a certificate.
     */
    public Pki kubeletServingCertificates(boolean signed) {
        return new Pki(clusterCa, etcdCa, frontProxyCa, leafValidity, caValidity, renewBefore, signed);
    }

    /** The cluster's authority; empty if none was given. */
    public Optional<Authority> clusterCa() {
        return clusterCa;
    }

    /** etcd's authority; empty if none was given. */
    public Optional<Authority> etcdCa() {
        return etcdCa;
    }

    /** The front proxy's authority; empty if none was given. */
    public Optional<Authority> frontProxyCa() {
        return frontProxyCa;
    }

    /** How long the certificates that kha issues are valid. The default is 365 days. */
    public Duration leafValidity() {
        return leafValidity;
    }

    /** How long the authorities that kha creates are valid. The default is 3650 days. */
    public Duration caValidity() {
        return caValidity;
    }

    /** How long before its expiry a certificate is renewed. The default is 30 days. */
    public Duration renewBefore() {
        return renewBefore;
    }

    /** Whether serving certificates for kubelets were asked for here. The default is false. */
    public boolean hasKubeletServingCertificates() {
        return kubeletServing;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Pki p
                && clusterCa.equals(p.clusterCa)
                && etcdCa.equals(p.etcdCa)
                && frontProxyCa.equals(p.frontProxyCa)
                && leafValidity.equals(p.leafValidity)
                && caValidity.equals(p.caValidity)
                && renewBefore.equals(p.renewBefore)
                && kubeletServing == p.kubeletServing;
    }

    @Override
    public int hashCode() {
        return Objects.hash(clusterCa, etcdCa, frontProxyCa, leafValidity, caValidity, renewBefore, kubeletServing);
    }

    @Override
    public String toString() {
        return clusterCa.isPresent() || etcdCa.isPresent() || frontProxyCa.isPresent() ? "given" : "generated";
    }
}
