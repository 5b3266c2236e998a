package io.kha;

import io.kha.internal.userfiles.SignedFolder;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A cluster without kubeadm: etcd, the control plane, the kubelets and kube-proxy run as systemd units. Their flags and fields are set
 * with {@link Cluster.Builder#kubeadm(java.util.function.UnaryOperator)}, as for any cluster. Immutable: every setter returns a new value.
 * Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Binaries extends Setting {
    private boolean environmentFiles;
    private boolean plainHttp;
    private boolean ecdsa;
    private boolean dns = true;
    private Optional<String> dnsImage = Optional.empty();
    private Optional<String> flanneld = Optional.empty();
    private List<String> packages = List.of();
    private Optional<SignedFolder> signed = Optional.empty();

    private Binaries() {}

    /** Returns the defaults: flags in the units, TLS everywhere, RSA keys that kha certifies, and CoreDNS. */
    public static Binaries units() {
        return new Binaries();
    }

    /** Keeps the flags in {@code /etc/etcd/etcd.conf} and {@code /etc/kubernetes/{config,apiserver,..}} instead of the units. */
    public Binaries environmentFiles() {
        return with(this, v -> v.environmentFiles = true);
    }

    /** Runs etcd without TLS, and before Kubernetes 1.20 opens the apiserver's port 8080. <b>Whoever reaches these ports owns the cluster.</b> */
    public Binaries plainHttp() {
        return with(this, v -> v.plainHttp = true);
    }

    /** Makes new keys of certificates with ECDSA (P-256) instead of RSA. Existing keys stay. */
    public Binaries ecdsa() {
        return with(this, v -> v.ecdsa = true);
    }

    /** Installs no DNS in the cluster. A DNS that is there stays. */
    public Binaries withoutDns() {
        return with(this, v -> v.dns = false);
    }

    /** Sets the image of CoreDNS 1.6 or later, a full name with a tag. */
    public Binaries dnsImage(String image) {
        return with(this, v -> v.dnsImage = Optional.of(Given.word("dnsImage", image)));
    }

    /**
     * Runs flanneld as a unit, with its network in etcd and Docker's bridge in the host's subnet. Needs {@link Cni#flannel}, Docker, and
     * {@code flanneld} among the binaries.
     *
     * @param version that of the binary, such as {@code 0.14.0}. Versions before 0.18 read etcd's API v2, which etcd has up to 3.5
     */
    public Binaries flanneld(String version) {
        return with(
                this,
                v -> v.flanneld = Optional.of(Given.word("flanneld", version).replaceFirst("^v", "")));
    }

    /** Installs packages from the nodes' own repositories that bring the binaries to {@code /usr/bin}. Needs {@link Programs#present()}. */
    public Binaries packages(String... names) {
        return with(this, v -> v.packages = Given.list("packages", names));
    }

    /**
     * Leaves the signing of all certificates to somebody else; see {@link Kha#requests}.
     *
     * @param folder has the directories {@code cluster}, {@code etcd} and {@code front-proxy}, each with a CA's {@code ca.crt} and
     *     the certificates that this CA has signed. The files are read now, so call this again after the signing
     */
    public Binaries signedIn(Path folder) {
        return with(this, v -> v.signed = Optional.of(SignedFolder.read(Objects.requireNonNull(folder, "signedIn"))));
    }

    /** Whether the flags are in environment files. */
    public boolean hasEnvironmentFiles() {
        return environmentFiles;
    }

    /** Whether etcd runs without TLS. */
    public boolean isPlainHttp() {
        return plainHttp;
    }

    /** Whether new keys are made with ECDSA. */
    public boolean isEcdsa() {
        return ecdsa;
    }

    /** Whether kha installs CoreDNS. */
    public boolean hasDns() {
        return dns;
    }

    /** The image of CoreDNS; empty if none was set. */
    public Optional<String> dnsImage() {
        return dnsImage;
    }

    /** The version of flanneld; empty unless flanneld runs as a unit. */
    public Optional<String> flanneld() {
        return flanneld;
    }

    /** The packages that bring the binaries. The default is none. */
    public List<String> packages() {
        return packages;
    }

    /** The directory of requests and signed certificates; empty if kha signs. */
    public Optional<Path> signedIn() {
        return signed.map(SignedFolder::path);
    }

    /** The certificates that were read from that directory in PEM form, by their paths in the directory. */
    public Map<String, String> signed() {
        return signed.map(SignedFolder::certificates).orElse(Map.of());
    }

    @Override
    String readError() {
        return String.join("\n", signed.map(SignedFolder::troubles).orElse(List.of()));
    }

    @Override
    public String toString() {
        return "units from binaries";
    }
}
