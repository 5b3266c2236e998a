package io.kha;

import io.kha.internal.util.CheckReturnValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The certificate authorities (CAs) of the cluster, and how long certificates are valid. kha creates each CA that is not given, once, and
 * then uses the one found on the masters. Immutable: every setter returns a new value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Pki extends Setting {
    private Optional<Authority> clusterCa = Optional.empty();
    private Optional<Authority> etcdCa = Optional.empty();
    private Optional<Authority> frontProxyCa = Optional.empty();
    private Optional<Duration> leafValidity = Optional.empty();
    private Duration caValidity = Duration.ofDays(3650);
    private Duration renewBefore = Duration.ofDays(30);
    private boolean kubeletServing;

    private Pki() {}

    /** Lets kha create all CAs. The default. */
    public static Pki generated() {
        return new Pki();
    }

    /**
     * Sets the cluster's CA from files in PEM form, which are read now. If a file cannot be read, building the cluster fails with
     * the reason.
     */
    public Pki clusterCa(Path certificate, Path key) {
        return with(this, v -> v.clusterCa = Optional.of(Authority.of(certificate, key)));
    }

    /** Sets the cluster's CA, in PEM form. */
    public Pki clusterCa(String certificate, Secret key) {
        return with(this, v -> v.clusterCa = Optional.of(Authority.of(certificate, key)));
    }

    /**
     * Sets etcd's CA from files in PEM form, which are read now. If a file cannot be read, building the cluster fails with the
     * reason.
     */
    public Pki etcdCa(Path certificate, Path key) {
        return with(this, v -> v.etcdCa = Optional.of(Authority.of(certificate, key)));
    }

    /** Sets etcd's CA, in PEM form. */
    public Pki etcdCa(String certificate, Secret key) {
        return with(this, v -> v.etcdCa = Optional.of(Authority.of(certificate, key)));
    }

    /**
     * Sets the front proxy's CA from files in PEM form, which are read now. If a file cannot be read, building the cluster fails
     * with the reason.
     */
    public Pki frontProxyCa(Path certificate, Path key) {
        return with(this, v -> v.frontProxyCa = Optional.of(Authority.of(certificate, key)));
    }

    /** Sets the front proxy's CA, in PEM form. */
    public Pki frontProxyCa(String certificate, Secret key) {
        return with(this, v -> v.frontProxyCa = Optional.of(Authority.of(certificate, key)));
    }

    /**
     * Sets how long the certificates of components are valid. The default is {@link #caValidity}. kubeadm before 1.31 always issues its own
     * for a year.
     */
    public Pki leafValidity(Duration validity) {
        return with(this, v -> v.leafValidity = Optional.of(Objects.requireNonNull(validity, "leafValidity")));
    }

    /** Sets how long the CAs that kha creates are valid. The default is 3650 days. */
    public Pki caValidity(Duration validity) {
        return with(this, v -> v.caValidity = Objects.requireNonNull(validity, "caValidity"));
    }

    /** Sets how long before its expiry a certificate is renewed. The default is 30 days. */
    public Pki renewBefore(Duration before) {
        return with(this, v -> v.renewBefore = Objects.requireNonNull(before, "renewBefore"));
    }

    /**
     * Sets whether each kubelet serves with a certificate of the cluster's CA, which the apiservers then check. The default is
     * false: a kubelet of kubeadm signs its own. Kubelets from {@link Binaries} always have such a certificate.
     */
    public Pki kubeletServingCertificates(boolean signed) {
        return with(this, v -> v.kubeletServing = signed);
    }

    /** The cluster's CA; empty if none was given. */
    public Optional<Authority> clusterCa() {
        return clusterCa;
    }

    /** etcd's CA; empty if none was given. */
    public Optional<Authority> etcdCa() {
        return etcdCa;
    }

    /** The front proxy's CA; empty if none was given. */
    public Optional<Authority> frontProxyCa() {
        return frontProxyCa;
    }

    /** How long the certificates of components are valid. The default is {@link #caValidity}. */
    public Duration leafValidity() {
        return leafValidity.orElse(caValidity);
    }

    /** Whether {@link #leafValidity} was set. */
    public boolean hasLeafValidity() {
        return leafValidity.isPresent();
    }

    /** How long the CAs that kha creates are valid. The default is 3650 days. */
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
    public String toString() {
        return clusterCa.isPresent() || etcdCa.isPresent() || frontProxyCa.isPresent() ? "given" : "generated";
    }
}
