package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.Profile;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.binaries.UnitCertificates;
import io.kha.internal.recipe.etcd.EtcdCertificates;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.EtcdClientCertificate;
import io.kha.internal.recipe.pki.KeyFiles;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the certificates and keys of a host with which a component would not start, or would be refused. */
record KeyFaults(Seen seen, KeyFiles files, Cluster cluster) {
    /**
     * A certificate and its key, which may be in one file.
     *
     * @param user the name under which a client is authorized; empty if it does not matter
     * @param serves whether others check that it names this host
     */
    private record Pair(String certificate, String key, CaFiles ca, String user, boolean serves) {
        static Pair of(LeafFiles leaf) {
            var name = leaf.request().commonName();
            boolean system = name.startsWith("system:");
            return new Pair(
                    leaf.certificate(),
                    leaf.key(),
                    leaf.ca(),
                    system ? name : "",
                    !system && leaf.request().profile() != Profile.CLIENT);
        }

        static Pair inOneFile(String path, String user) {
            return new Pair(path, path, CaFiles.CLUSTER, user, false);
        }
    }

    static List<Drift> on(Seen seen, Fleet fleet) {
        var it = new KeyFaults(seen, KeyFiles.on(seen), fleet.cluster());
        var pairs = it.pairs();
        var all = new ArrayList<Drift>();
        var sound = new ArrayList<CaFiles>();
        boolean master = fleet.cluster().masters().contains(seen.host()) && it.isNode();
        for (var ca : pairs.stream().map(Pair::ca).distinct().toList()) {
            boolean signs = master && !OutsideAuthority.outside(fleet.cluster());
            var fault = new SharedKeys(ca.certificate(), ca.key(), "CA").fault(seen, signs, fleet);
            fault.ifPresent(all::add);
            if (fault.isEmpty()) {
                sound.add(ca);
            }
        }
        if (master) {
            new SharedKeys(PkiFiles.TOKEN_PUBLIC_KEY, PkiFiles.TOKEN_KEY, "service account key")
                    .fault(seen, true, fleet)
                    .ifPresent(all::add);
            it.encryption().ifPresent(all::add);
        }
        pairs.forEach(pair -> it.fault(pair, sound.contains(pair.ca())).ifPresent(all::add));
        return all;
    }

    /** The faults that no plan repairs, and at which none is refused. */
    static List<Drift> lasting(Seen seen, Fleet fleet) {
        var it = new KeyFaults(seen, KeyFiles.on(seen), fleet.cluster());
        return it.ofKubeadm(seen.host()).stream()
                .filter(_ -> NodeFile.areKnown(fleet.cluster()) && it.isNode())
                .flatMap(pair -> it
                        .fault(
                                pair,
                                it.files.match(
                                        pair.ca().certificate(), pair.ca().key()))
                        .stream())
                .filter(fault -> fault.kind() == Drift.Kind.BROKEN)
                .toList();
    }

    /** The paths of kubeadm's files that exist, but are as good as lost. */
    static List<String> damaged(Seen seen, Cluster cluster) {
        var it = new KeyFaults(seen, KeyFiles.on(seen), cluster);
        var faults = it.ofKubeadm(seen.host()).stream()
                .flatMap(pair -> it.fault(pair, false).stream())
                .filter(fault -> fault.kind() == Drift.Kind.LOST)
                .map(Drift::path);
        return Stream.concat(
                        faults,
                        Stream.of(NodeFile.CA)
                                .filter(ca -> it.files.publicKeys(ca).isEmpty()))
                .filter(it.files::has)
                .toList();
    }

    private Optional<Drift> encryption() {
        var path = EncryptionConfig.PATH;
        if (files.has(path)) {
            var remedy = Remedies.of("undo the change")
                    .or(Remedies.manual("or copy the file from another master, or from a backup"));
            return Optional.of(
                            new Drift(path, Drift.Kind.BROKEN, "is damaged: it is no EncryptionConfiguration", remedy))
                    .filter(_ -> !files.encrypts(path));
        }
        return Optional.of(new Drift(path, Drift.Kind.LOST, "is missing", LostFiles.COPY))
                .filter(_ -> seen.text(UnitProgram.APISERVER.unitPath()).contains(path));
    }

    private boolean isNode() {
        return Where.isNode(cluster, seen.host())
                && (cluster.binaries().isPresent()
                        ? Roles.isNode(seen)
                                || seen.file(UnitProgram.KUBELET.unitPath()).exists()
                        : Roles.isNode(seen) && !NodeFile.of(seen, cluster).isEmpty());
    }

    /** What the components read, for the roles in which the host has been set up. */
    private List<Pair> pairs() {
        var host = seen.host();
        var all = new ArrayList<Pair>();
        if (isNode()) {
            all.addAll(cluster.binaries().isPresent() ? ofUnits(host) : ofKubeadm(host));
            if (cluster.masters().contains(host)
                    && !cluster.etcd().isStacked()
                    && cluster.etcd().existing().isEmpty()) {
                all.add(Pair.of(EtcdClientCertificate.LEAF));
            }
        }
        if (cluster.etcdMembers().contains(host)
                && !cluster.etcd().isStacked()
                && seen.file(Notes.ETCD_FORMED).exists()) {
            EtcdCertificates.leaves(host).forEach(leaf -> all.add(Pair.of(leaf)));
        }
        return all;
    }

    private List<Pair> ofUnits(Host host) {
        var all = new ArrayList<Pair>();
        UnitCertificates.own(host, cluster).forEach(leaf -> all.add(Pair.of(leaf)));
        for (var program : HostUnit.programs(host, cluster)) {
            if (program == UnitProgram.APISERVER) {
                all.add(Pair.inOneFile(Kubeconfig.ADMIN, ""));
            } else if (program != UnitProgram.FLANNELD) {
                var own = Pair.of(UnitCertificates.of(program, host, cluster).getFirst());
                all.add(Pair.inOneFile(program.kubeconfig(), own.user()));
            }
        }
        return all;
    }

    private List<Pair> ofKubeadm(Host host) {
        var node = "system:node:" + host.name();
        var all = new ArrayList<>(List.of(Pair.inOneFile(Roles.KUBELET.path(), node)));
        for (var file : NodeFile.of(seen, cluster)) {
            var name = file.name();
            if (file.kind() == NodeFile.Kind.KUBECONFIG) {
                all.add(Pair.inOneFile(file.path(), name.equals("admin") ? "" : "system:kube-" + name));
            } else if (file.path().equals(NodeFile.CLIENT) && files.has(file.path())) {
                all.add(Pair.inOneFile(file.path(), node));
            } else if (file.kind() == NodeFile.Kind.CERTIFICATE && file.path().endsWith(PkiFiles.CERTIFICATE)) {
                var ca = name.contains("etcd")
                        ? CaFiles.ETCD
                        : name.contains("proxy") ? CaFiles.FRONT_PROXY : CaFiles.CLUSTER;
                var key = file.path().replace(PkiFiles.CERTIFICATE, PkiFiles.KEY);
                all.add(new Pair(file.path(), key, ca, "", !name.endsWith("client")));
            }
        }
        return all;
    }

    /** @param trusts whether the host has the right CA, to judge the signature by */
    private Optional<Drift> fault(Pair pair, boolean trusts) {
        var path = pair.certificate();
        var chain = files.certificates(path);
        boolean kubeconfig = path.endsWith(".conf");
        if (kubeconfig && files.hasServer(path) && chain.isEmpty() && !files.hasKey(path)) {
            return Optional.empty(); // it names files, or has a token
        }
        if (chain.isEmpty() || (kubeconfig && !files.hasServer(path))) {
            return lost(path, files.has(path) ? "is damaged: it cannot be parsed" : "is missing");
        }
        if (!files.hasKey(pair.key())) {
            return lost(pair.key(), files.has(pair.key()) ? "is damaged: it has no private key" : "is missing");
        }
        if (!KeyFiles.publicKey(chain.getFirst()).equals(files.key(pair.key()))) {
            return lost(
                    pair.key(),
                    path.equals(pair.key())
                            ? "has a key that does not match its certificate"
                            : "does not match the certificate " + path);
        }
        return misfit(pair, chain, trusts)
                .map(what ->
                        new Drift(path, Drift.Kind.BROKEN, what, remedy(Remedies.of("undo the change", anew(path)))));
    }

    /** Why a whole certificate is the wrong one. */
    private Optional<String> misfit(Pair pair, List<X509Certificate> chain, boolean trusts) {
        var leaf = chain.getFirst();
        if (trusts
                && chain.size() == 1
                && !hasOwnSigner(pair)
                && files.certificates(pair.ca().certificate()).stream().noneMatch(ca -> LeafCheck.signedBy(leaf, ca))) {
            return Optional.of("has a certificate that the cluster's CA has not signed");
        }
        var user = LeafCheck.commonName(leaf);
        if (pair.serves()) {
            var names = Lists.with(LeafCheck.names(CertificateText.of(leaf)), user);
            // All masters' addresses may be in each apiserver's certificate, but only its own has a master's name.
            boolean others = cluster.hosts().stream().map(Host::name).anyMatch(names::contains)
                    || !names.contains(Ip.canonical(seen.host().address()));
            return Optional.of("is not this host's certificate: it lacks the name " + seen.host())
                    .filter(_ -> others && !names.contains(seen.host().name()));
        }
        // Other installers have their own users, so only that of another component or node is known to be wrong.
        if (!user.equals(pair.user()) && user.matches("system:(kube-(controller-manager|scheduler|proxy)|node:.+)")) {
            return Optional.of(
                    "has the certificate of " + user + (pair.user().isEmpty() ? "" : ", not of " + pair.user()));
        }
        return Optional.of("has a certificate that is not for clients").filter(_ -> !isForClients(leaf));
    }

    /** Whether the definition has the kubelets' certificates signed by another CA. */
    private boolean hasOwnSigner(Pair pair) {
        return pair.certificate().equals(NodeFile.CLIENT)
                && cluster.kubeadm().extraArgs(Kubeadm.Component.CONTROLLER_MANAGER).keySet().stream()
                        .anyMatch(flag -> flag.matches("cluster-signing-.*cert-file"));
    }

    private static boolean isForClients(X509Certificate leaf) {
        try {
            var uses = leaf.getExtendedKeyUsage();
            return uses == null || uses.containsAll(Profile.CLIENT.oids());
        } catch (CertificateParsingException _) {
            return false;
        }
    }

    /** A plan replaces the kubelet's own files and the kubeconfigs of units only when they are gone. */
    private Optional<Drift> lost(String path, String what) {
        boolean stays = files.has(path)
                && (path.equals(NodeFile.CLIENT)
                        || path.equals(Roles.KUBELET.path())
                        || (path.endsWith(".conf") && cluster.binaries().isPresent()));
        return Optional.of(
                stays
                        ? new Drift(path, Drift.Kind.BROKEN, what, Remedies.of("undo the change", anew(path)))
                        : new Drift(path, Drift.Kind.LOST, what, remedy(LostFiles.APPLY)));
    }

    private Remedies anew(String path) {
        return LostFiles.orAnew(seen.host(), path);
    }

    private Remedies remedy(Remedies usual) {
        return OutsideAuthority.outside(cluster) ? Remedies.manual(OutsideAuthority.REMEDY) : usual;
    }
}
