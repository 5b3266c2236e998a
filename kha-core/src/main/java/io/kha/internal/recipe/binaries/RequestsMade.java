package io.kha.internal.recipe.binaries;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.host.HostClaim;
import io.kha.internal.recipe.host.RepositoriesPlaced;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has each host make its keys and their certificate requests. A key stays, so a running program is not disturbed. */
public final class RequestsMade extends NamedStep {
    public static final String PACKAGE = "openssl";

    private RequestsMade() {
        super(StepId.BINARIES_REQUESTS, "the host has keys and certificate requests");
    }

    /** Hosts are claimed first, so that a reset finds the keys. */
    public static Recipe recipe() {
        return Recipe.of(List.of(
                Placement.on(Cluster::hosts, new HostClaim(false)),
                Placement.on(Cluster::hosts, new RepositoriesPlaced()),
                Placement.on(Cluster::hosts, new RequestsMade())));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return reads(scope.host(), scope.cluster());
    }

    /** The reads for {@link #open}. */
    public static List<Read<?>> reads(Host host, Cluster cluster) {
        var reads = new ArrayList<>(UnitCertificates.signedReads(host, cluster));
        UnitCertificates.all(host, cluster).forEach(leaf -> reads.add(Read.text(path(leaf))));
        reads.addAll(OsRelease.READS);
        reads.add(new Read.Package(PACKAGE));
        return reads;
    }

    private static String path(LeafFiles leaf) {
        return leaf.path() + ".csr";
    }

    /** Subject, uses and names as openssl takes them. They are also the first line of the host's file. */
    private static List<String> content(LeafRequest request) {
        return List.of(
                request.organizations().stream().map("/O="::concat).collect(Collectors.joining()) + "/CN="
                        + request.commonName(),
                String.join(",", request.profile().oids()),
                Stream.concat(
                                request.names().stream().map("DNS:"::concat),
                                request.addresses().stream().map("IP:"::concat))
                        .collect(Collectors.joining(",")));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        if (!Distribution.of(seen).has(seen, PACKAGE)) {
            ops.add(Distribution.of(seen).install(List.of(PACKAGE)));
        }
        var kind = fleet.cluster().binaries().orElseThrow().isEcdsa() ? "ecdsa" : "rsa";
        for (var leaf : UnitCertificates.all(seen.host(), fleet.cluster())) {
            var content = content(leaf.request());
            if (!seen.file(leaf.key()).isFile()
                    || !seen.text(path(leaf)).startsWith(String.join(" ", content) + "\n")) {
                ops.add(HostScript.of("request", leaf.path(), kind)
                        .with(content)
                        .attached(Duration.ofMinutes(1), Map.of()));
            }
        }
        return Decision.of("certificate requests are missing or are for other names", ops);
    }

    /** The requests whose certificates are missing, wrong or near their end, by their files on the controller. */
    public static Map<Path, String> open(Fleet fleet) {
        var cluster = fleet.cluster();
        var open = new TreeMap<Path, String>();
        for (var host : fleet.answering(cluster.hosts())) {
            var seen = fleet.seen(host);
            for (var leaf : UnitCertificates.all(host, cluster)) {
                if (OutsideAuthority.trouble(leaf, seen, fleet, cluster.pki().renewBefore())
                        .isPresent()) {
                    open.put(
                            OutsideAuthority.file(leaf, host, cluster, ".csr"),
                            seen.text(path(leaf)).replaceFirst(".*\n", ""));
                }
            }
        }
        return open;
    }
}
