package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusValues;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;

/** Reads the certificates that {@link CertificatesCheck} checks, and those of {@link KubectlUsers}. */
public final class CertificatesPart implements StatusPart {

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return cluster.hosts();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = CertificatesCheck.readsOf(scope);
        return scope.cluster().masters().contains(scope.host())
                ? Lists.concat(reads, KubectlUsers.userReads(scope))
                : reads;
    }

    @Override
    public void add(Seen seen, Fleet fleet, StatusValues status) {
        var host = seen.host().name();
        for (var path : CertificatesCheck.paths(seen.host(), fleet.cluster())) {
            try {
                CertificateText.read(seen.get(new Read.Certificates(path)))
                        .forEach(it -> status.certificate(host, path, it, CertificateText.of(it)));
            } catch (BadPemException e) {
                status.unknown(host + ": the certificate in " + path + " cannot be read: " + e.getMessage());
            }
        }
        if (fleet.cluster().masters().contains(seen.host())) {
            var ca = seen.get(new Read.Certificates(CaFiles.CLUSTER.certificate()));
            KubectlUsers.certificates(seen, fleet.cluster(), ca).forEach((path, pem) -> {
                var it = CertificateText.read(pem).getFirst();
                status.certificate(host, path, it, CertificateText.of(it));
            });
        }
    }
}
