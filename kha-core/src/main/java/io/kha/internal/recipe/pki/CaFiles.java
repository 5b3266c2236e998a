package io.kha.internal.recipe.pki;

import io.kha.Authority;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.KeyMaker;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.PemText;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Cells.Cell;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Source;
import io.kha.internal.util.LineEndings;
import io.kha.step.Decision;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The CAs of a cluster, and the paths of their files on every master. */
public enum CaFiles {
    CLUSTER(PkiFiles.CLUSTER_CA, "kubernetes"),
    FRONT_PROXY(PkiFiles.FRONT_PROXY_CA, "front-proxy-ca"),
    ETCD(PkiFiles.ETCD_CA, "etcd-ca");

    private final String path;
    private final String commonName;

    CaFiles(String path, String commonName) {
        this.path = path;
        this.commonName = commonName;
    }

    public String certificate() {
        return path + PkiFiles.CERTIFICATE;
    }

    public String key() {
        return path + PkiFiles.KEY;
    }

    /** The CA that the definition gives, if any. */
    public Optional<Authority> given(Cluster cluster) {
        return switch (this) {
            case CLUSTER -> cluster.pki().clusterCa();
            case FRONT_PROXY -> cluster.pki().frontProxyCa();
            case ETCD -> cluster.pki().etcdCa();
        };
    }

    /** Reads a given CA: the CA certificate alone, without other certificates in the text. */
    public static CertificateAuthority read(Authority given) {
        return CertificateAuthority.of(given.certificate(), given.key());
    }

    /** The digests that the file of a given CA may have: as kha writes it, or as an operator copied it from any system. */
    public static List<String> digests(Authority given) {
        var lf = LineEndings.toLf(given.certificate());
        return Stream.of(read(given).certificate(), given.certificate(), lf, lf.replace("\n", "\r\n"))
                .map(text -> Content.of(text).sha256())
                .toList();
    }

    /** The digests of the CA certificates on all masters that answer, each with the first master that has it. */
    public Map<String, Host> present(Fleet fleet) {
        var found = new LinkedHashMap<String, Host>();
        for (var master : fleet.answering(fleet.cluster().masters())) {
            var file = KeyFiles.trusted(fleet.seen(master), certificate(), fleet);
            if (file.isFile() && !file.sha256().isEmpty()) { // a file that is only planned has no digest yet
                found.putIfAbsent(file.sha256(), master);
            }
        }
        return found;
    }

    /** A master with the certificate and the key. Masters that have them already come before masters that only will. */
    public Optional<Host> masterWithKey(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .filter(m -> KeyFiles.hasPair(fleet.seen(m), certificate(), key(), fleet))
                .min(Comparator.comparing(
                        m -> fleet.seen(m).file(key()).sha256().isEmpty()));
    }

    /**
     * Refuses when only a master that does not answer may have this CA, because kha would make a second one. Empty if the CA is given,
     * if a master that answers has it, or if all masters answer.
     */
    public Optional<Decision> silentOwner(Fleet fleet) {
        return OutsideAuthority.outside(fleet.cluster())
                        || given(fleet.cluster()).isPresent()
                        || masterWithKey(fleet).isPresent()
                        || ControlPlane.allAnswer(fleet)
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        fleet,
                        certificate(),
                        "some masters" + Repairs.silence(fleet.cluster().masters(), fleet)
                                + ", and one of them may have this file",
                        Repairs.backOrForgotten(fleet.cluster().masters(), fleet)));
    }

    /** Whether this CA has issued a certificate for the request's subject, and it has expired or expires soon. */
    public boolean isDue(String leaf, LeafRequest request, Fleet fleet) {
        var before = fleet.cluster().pki().renewBefore();
        return !leaf.isEmpty()
                && ControlPlane.existing(fleet)
                        .filter(master -> LeafCheck.isDue(
                                leaf, request, fleet.seen(master).text(certificate()), fleet.now(), before))
                        .isPresent();
    }

    /** The given CA, unless the masters have another one, which a rotation has yet to replace. */
    private Optional<Authority> givenInUse(Fleet fleet) {
        return given(fleet.cluster())
                .filter(it -> present(fleet).isEmpty() || digests(it).stream().anyMatch(present(fleet)::containsKey));
    }

    /** Whether the definition gives another CA than the masters have. */
    public boolean awaitsRotation(Fleet fleet) {
        return given(fleet.cluster()).isPresent() && givenInUse(fleet).isEmpty();
    }

    /** Makes certificates with the kind of keys that the definition asks for. */
    public static Issuer issuer(Source source, Cluster cluster) {
        return new Issuer(
                source.random(),
                cluster.binaries().filter(Binaries::isEcdsa).isPresent()
                        ? KeyMaker.ecdsa(source.random())
                        : source::rsa);
    }

    /** Describes the CA in plans. A master that will only get its files by this plan is not named. */
    private String origin(Fleet fleet) {
        if (given(fleet.cluster()).isPresent()) {
            return "the given CA";
        }
        return masterWithKey(fleet)
                .filter(m -> !fleet.seen(m).file(key()).sha256().isEmpty())
                .map(m -> "the CA that " + m + " has")
                .orElse("a new CA");
    }

    /** The CA: the given one, else the existing one, else a new one. */
    public Cell<CertificateAuthority> cell(Fleet fleet) {
        return new Cell<>("ca/" + commonName, origin(fleet), making -> {
            var given = givenInUse(fleet);
            if (given.isPresent()
                    && RotationNote.of(fleet).isEmpty()) { // a rotation decides when the given CA begins to sign
                return CertificateAuthority.of(
                        given.get().certificate(), asOnMasters(given.get().key(), fleet));
            }
            var keeper = masterWithKey(fleet);
            if (keeper.isPresent()) {
                var seen = fleet.seen(keeper.get());
                var key = seen.get(Read.secret(key())).secret();
                var text = seen.text(certificate());
                if (key == null) {
                    throw new IllegalStateException(keeper.get() + ": " + key() + " is gone");
                }
                return CertificateAuthority.of(text, key);
            }
            if (silentOwner(fleet)
                    .isPresent()) { // the steps refuse before this; failing is better than making a second CA
                throw new IllegalStateException("masters that do not answer may have " + certificate());
            }
            return next(making, fleet.cluster());
        });
    }

    /** All masters must have the same bytes of a given key, and the earlier ones may have it with other line endings. */
    private Secret asOnMasters(Secret given, Fleet fleet) {
        var same = List.of("", Content.of(given).sha256()); // a file that is only planned has no digest yet
        return masterWithKey(fleet)
                .map(fleet::seen)
                .filter(seen -> !same.contains(seen.file(key()).sha256()))
                .map(seen -> seen.get(Read.secret(key())).secret())
                .filter(theirs -> PemText.of(theirs).equals(given))
                .orElse(given);
    }

    /** The given CA, else a new one. */
    public CertificateAuthority next(Source source, Cluster cluster) {
        return given(cluster)
                .map(CaFiles::read)
                .orElseGet(() -> issuer(source, cluster)
                        .authority(commonName, cluster.pki().caValidity(), source.now()));
    }

    /** What a host without the key has to trust: the CA, or both CAs of a rotation. */
    public Content trusted(Fleet fleet) {
        return fleet.cells().content(cell(fleet), ca -> Content.of(bundle(ca, fleet)));
    }

    /** The same as text, given the CA that signs. */
    public String bundle(CertificateAuthority signer, Fleet fleet) {
        return RotationNote.of(fleet)
                .flatMap(_ -> masterWithKey(fleet))
                .map(master -> fleet.seen(master).text(certificate()))
                .orElse(signer.certificate());
    }

    /** The authorities whose keys the masters have. */
    public static List<CaFiles> of(Cluster cluster) {
        return cluster.etcd().existing().isPresent() ? List.of(CLUSTER, FRONT_PROXY) : List.of(values());
    }

    /** The authority of a key; empty for the key of service accounts. */
    public static Optional<CaFiles> of(Rotation.Key key) {
        return switch (key) {
            case CLUSTER_CA -> Optional.of(CLUSTER);
            case FRONT_PROXY_CA -> Optional.of(FRONT_PROXY);
            case ETCD_CA -> Optional.of(ETCD);
            case SERVICE_ACCOUNTS -> Optional.empty();
        };
    }
}
