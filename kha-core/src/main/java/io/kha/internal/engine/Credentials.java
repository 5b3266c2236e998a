package io.kha.internal.engine;

import io.kha.Access;
import io.kha.Binaries;
import io.kha.CertificateStatus;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.KhaException;
import io.kha.internal.recipe.CertificatesPart;
import io.kha.internal.recipe.Ownership;
import io.kha.internal.recipe.PersonalKubeconfig;
import io.kha.internal.recipe.RequestsMade;
import io.kha.step.Inventory;
import io.kha.step.Scope;
import io.kha.step.UnknownRead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The calls that give out certificates, requests and kubeconfigs. */
public record Credentials(Engine engine, Cluster cluster) {
    public Credentials {
        Objects.requireNonNull(cluster, "cluster");
    }

    /** All certificates on all hosts. */
    public List<CertificateStatus> certificates() throws InterruptedException {
        var part = new CertificatesPart();
        var fleet =
                engine.read(cluster, cluster.hosts(), host -> part.reads(new Scope(host, cluster, Inventory.EMPTY)));
        var status =
                ClusterStatus.of(cluster, fleet.now(), all -> cluster.hosts().forEach(host -> {
                    try {
                        part.add(fleet.seen(host), fleet, all);
                    } catch (UnknownRead u) {
                        all.unknown(String.valueOf(u.getMessage()));
                    }
                }));
        if (!status.unknown().isEmpty()) {
            throw new KhaException("the list of certificates would have gaps: " + String.join("; ", status.unknown())
                    + ". status(cluster).certificates() lists what can be read");
        }
        return status.certificates();
    }

    /** The administrator's kubeconfig. */
    public Access admin() throws InterruptedException {
        return new Access(engine.kubeconfig(cluster)
                .orElseThrow(() -> new KhaException("no master of " + cluster.name()
                        + " that answers has a control plane: apply a plan first, or check the masters")));
    }

    /** A new kubeconfig for a person. */
    public Access person(String user, Duration life, String... groups) throws InterruptedException {
        var request = PersonalKubeconfig.request(user, life, groups);
        var reads = Stream.concat(Ownership.READS.stream(), PersonalKubeconfig.READS.stream())
                .toList();
        var fleet = engine.read(cluster, cluster.masters(), master -> reads);
        Ownership.requireOneCluster(fleet);
        return new Access(PersonalKubeconfig.of(request, fleet, engine.source()));
    }

    /** Has the hosts make their requests, and writes those into the definition's folder that need a signature. */
    public List<Path> requests(String... absent) throws InterruptedException {
        if (cluster.binaries().flatMap(Binaries::signedIn).isEmpty()) {
            throw new KhaException("kha signs the certificates of " + cluster.name()
                    + " itself: for requests, set .binaries(Binaries.units().signedIn(folder))");
        }
        var names = HostNames.of(cluster, absent);
        engine.carryOut(cluster, RequestsMade.recipe(), Inventory.EMPTY, names, "no request was made");
        var fleet = engine.read(cluster, cluster.hosts(), host -> RequestsMade.reads(host, cluster));
        var silent = cluster.hosts().stream()
                .filter(host -> !fleet.answers(host) && !names.contains(host.name()))
                .toList();
        if (!silent.isEmpty()) {
            throw new KhaException(
                    "the hosts " + silent + " no longer answer: make them reachable, then call requests again");
        }
        var open = RequestsMade.open(fleet);
        open.forEach((file, request) -> {
            try {
                Files.writeString(file, request);
            } catch (IOException e) {
                throw new KhaException(file + " cannot be written: " + e, e);
            }
        });
        return List.copyOf(open.keySet());
    }
}
