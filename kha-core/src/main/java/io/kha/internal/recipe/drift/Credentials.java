package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds kubeconfigs that lead elsewhere, and certificates from another CA. No key leaves the host. */
final class Credentials implements Comparison {
    static final Read.Command FIELDS = Read.passing(
            "bash",
            "-c",
            "grep -sHoE \"$1\" /etc/kubernetes/{admin,controller-manager,scheduler,kubelet}.conf; [ $? -le 2 ]",
            "kubeconfig-fields",
            "^ +((server|certificate-authority-data|client-certificate): [^ @]+|insecure-skip-tls-verify: true|proxy-url:)");

    private static final List<Read.Certificates> CAS = Stream.of("ca", "front-proxy-ca", "etcd/ca")
            .map(name -> new Read.Certificates(PkiFiles.FOLDER + name + PkiFiles.CERTIFICATE))
            .toList();

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (!NodeFile.areKnown(scope.cluster())) {
            return List.of();
        }
        return scope.cluster().masters().contains(scope.host())
                ? Lists.<Read<?>>concat(CAS, List.of(FIELDS, RotationNote.READ))
                : List.of(FIELDS, CAS.getFirst());
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        var all = new ArrayList<Drift>();
        if (!NodeFile.areKnown(fleet.cluster()) || RotationNote.underWay(fleet).isPresent()) {
            return all;
        }
        seen.get(FIELDS)
                .out()
                .lines()
                .map(line -> line.split(": *", 3))
                .forEach(words -> edit(words[1], words[2].replaceAll("[\"']", ""), seen, fleet)
                        .ifPresent(
                                what -> all.add(new Drift(words[0], Drift.Kind.EDITED, what, remedy(seen, words[0])))));
        for (var file : NodeFile.of(seen, fleet.cluster())) {
            if (file.kind() != NodeFile.Kind.SHARED && file.kind() != NodeFile.Kind.KUBELET && isStale(file, seen)) {
                all.add(new Drift(
                        file.path(),
                        Drift.Kind.BROKEN,
                        "has a certificate that the cluster's CA has not signed",
                        remedy(seen, file.path())));
            }
        }
        return all;
    }

    private static Optional<String> edit(String key, String value, Seen seen, Fleet fleet) {
        return switch (key) {
            case "client-certificate" -> Optional.empty();
            case "server" ->
                Optional.of("has the server " + value + ", which is neither the endpoint nor a master")
                        .filter(_ -> !isServer(value, fleet.cluster())
                                && OwnFiles.applied(seen, fleet).isPresent());
            case "certificate-authority-data" -> {
                var own = certificates(seen.get(CAS.getFirst()));
                // A CA's certificate may have been extended with the same key.
                boolean trusts = certificates(Kubeconfig.authority(Secret.of(key + ": " + value))
                                .orElse(""))
                        .stream()
                        .anyMatch(ca -> own.stream()
                                .anyMatch(it -> it.getPublicKey().equals(ca.getPublicKey()) || signed(ca, it)));
                yield Optional.of("trusts another CA than " + NodeFile.CA).filter(_ -> !own.isEmpty() && !trusts);
            }
            default -> Optional.of("has " + key + ", which kubeadm does not write");
        };
    }

    private static boolean isServer(String url, Cluster cluster) {
        var ports = cluster.kubeadm().bindPort() + "|" + cluster.endpoint().port();
        return url.equals("https://" + cluster.endpoint().hostPort())
                || url.matches("https://(localhost|127\\.0\\.0\\.1|\\[::1]):(" + ports + ")")
                || cluster.masters().stream().anyMatch(master -> url.equals(Names.apiserver(master, cluster)));
    }

    /** Judges the certificates that are read for their expiry. */
    private static boolean isStale(NodeFile file, Seen seen) {
        var chain = certificates(Known.orElse(() -> seen.get(new Read.Certificates(file.path())), ""));
        var cas = certificates(
                seen.get(CAS.get(file.name().contains("etcd") ? 2 : file.name().contains("proxy") ? 1 : 0)));
        return chain.size() == 1 && !cas.isEmpty() && cas.stream().noneMatch(ca -> signed(ca, chain.getFirst()));
    }

    private static List<X509Certificate> certificates(String pem) {
        return Expiry.of(pem).isEmpty() ? List.of() : CertificateText.read(pem);
    }

    private static boolean signed(X509Certificate ca, X509Certificate certificate) {
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static Remedies remedy(Seen seen, String path) {
        return Remedies.of("undo the change", LostFiles.orAnew(seen.host(), path));
    }
}
