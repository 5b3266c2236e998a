package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds kubeconfigs that lead elsewhere, trust another CA, or have the kubelet's credentials. No key leaves the host. */
final class Credentials implements Comparison {
    static final Read.Command FIELDS = Read.passing(
            "bash",
            "-c",
            "grep -sHoE \"$1\" /etc/kubernetes/{admin,controller-manager,scheduler,kubelet}.conf; [ $? -le 2 ]",
            "kubeconfig-fields",
            "^ +((server|certificate-authority-data|client-certificate): [^ @]+|insecure-skip-tls-verify: true|proxy-url:)");

    private static final Read.Certificates CA = new Read.Certificates(NodeFile.CA);

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (!NodeFile.areKnown(scope.cluster())) {
            return List.of();
        }
        return scope.cluster().masters().contains(scope.host())
                ? List.of(FIELDS, CA, RotationNote.READ)
                : List.of(FIELDS, CA);
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        var all = new ArrayList<Drift>();
        if (!NodeFile.areKnown(fleet.cluster()) || RotationNote.underWay(fleet).isPresent()) {
            return all;
        }
        for (var line : seen.get(FIELDS).out().lines().toList()) {
            var words = line.split(": *", 3);
            var path = words[0];
            var value = words[2].replaceAll("[\"']", "");
            if (value.equals(NodeFile.CLIENT) && !path.equals(Roles.KUBELET.path())) {
                all.add(new Drift(path, Drift.Kind.BROKEN, "has the kubelet's credentials", remedy(seen, path)));
            } else {
                edit(words[1], value, seen, fleet)
                        .ifPresent(what -> all.add(new Drift(path, Drift.Kind.EDITED, what, remedy(seen, path))));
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
                var own = CertificateText.readable(seen.get(CA));
                // A CA's certificate may have been extended with the same key.
                boolean trusts =
                        CertificateText.readable(Kubeconfig.authority(Secret.of(key + ": " + value))
                                        .orElse(""))
                                .stream()
                                .anyMatch(ca -> own.stream()
                                        .anyMatch(it -> it.getPublicKey().equals(ca.getPublicKey())
                                                || LeafCheck.signedBy(it, ca)));
                yield Optional.of("trusts a different CA than " + NodeFile.CA).filter(_ -> !own.isEmpty() && !trusts);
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

    private static Remedies remedy(Seen seen, String path) {
        return Remedies.of("undo the change", LostFiles.orAnew(seen.host(), path));
    }
}
