package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.AptSource;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.render.TokenIssuer;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Installs the distribution's packages that the other steps need, without starting their services. */
public final class HostPackages extends NamedStep {
    /**
     * Files that make a package unnecessary, because another package has them: nginx-core, for example, which apt would replace, or
     * nginx.org's nginx, which has the module built in and cannot load Debian's.
     */
    private static final Map<String, List<String>> PROVIDED_BY = Map.of(
            "nginx-light",
            List.of("/usr/sbin/nginx"),
            "libnginx-mod-stream",
            List.of(
                    "/usr/lib/nginx/modules/ngx_stream_module.so",
                    "/usr/lib64/nginx/modules/ngx_stream_module.so",
                    "/usr/sbin/nginx-debug"));

    /** kha's own apt source. If apt refuses it, as with one from an earlier kha, apt installs no packages at all. */
    private static final Read.File KHA_SOURCE = Read.text(Names.APT_SOURCE);

    /** Its first line names the packages whose installation was cut off. Their own files make none of them unnecessary. */
    private static final Read.File INSTALLING = Read.text(Notes.INSTALLING);

    public HostPackages() {
        super(StepId.HOST_PACKAGES, "the distribution's packages are installed");
    }

    /** The packages of a host, as Debian calls them. */
    public static Set<String> wanted(Host host, Cluster cluster) {
        var names = new TreeSet<String>();
        if (cluster.masters().contains(host) || cluster.workers().contains(host)) {
            names.addAll(List.of("conntrack", "ethtool", "iptables", "socat"));
        }
        if ((cluster.etcd().existing().isPresent() || !TokenIssuer.of(cluster).isEmpty())
                && cluster.masters().contains(host)) {
            names.add("curl");
        }
        if (cluster.masters().contains(host) && Charts.mayHaveFolders(cluster)) {
            names.add("tar"); // a minimal Rocky or Alma has none
        }
        Balancer.on(host, cluster).ifPresent(balancer -> {
            names.add("curl");
            cluster.endpoint().vip().ifPresent(_ -> names.add("keepalived"));
            if (!balancer.inContainer()) {
                names.addAll(List.of("nginx-light", "libnginx-mod-stream"));
            }
        });
        return names;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(OsRelease.READS);
        reads.addAll(List.of(HostFiles.READ, KHA_SOURCE, INSTALLING));
        Distribution.reads(wanted(scope.host(), scope.cluster()).stream()).forEach(reads::add);
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var distribution = Distribution.of(seen);
        var cutOff = List.of(
                seen.text(INSTALLING.path()).lines().findFirst().orElse("").split(" ", -1));
        var missing = wanted(seen.host(), fleet.cluster()).stream()
                .filter(name -> !distribution.has(seen, name)
                        && (cutOff.contains(distribution.named(name))
                                || PROVIDED_BY.getOrDefault(name, List.of()).stream()
                                        .noneMatch(file -> HostFiles.of(seen).containsKey(file))))
                .toList();
        if (distribution.isTooOld()) {
            return Decision.refused(
                    seen.host().name(),
                    "the host runs " + distribution.ids().getFirst() + " " + distribution.version()
                            + ", whose systemd 219 lacks features that kha needs",
                    "use a host with release 8 or later of the RHEL family");
        }
        if (!missing.isEmpty() && !distribution.unsupported().isEmpty()) {
            return Decision.refused(
                    seen.host().name(),
                    "the host runs " + distribution.unsupported()
                            + ", but kha supports only the Debian and RHEL families",
                    "use a host with Debian, Ubuntu, RHEL, Rocky Linux or a related distribution");
        }
        var ops = new ArrayList<Op>();
        if (seen.get(KHA_SOURCE).isFile()
                && AptSource.refuses(HostFiles.of(seen), KHA_SOURCE.path(), seen.text(KHA_SOURCE.path()))) {
            ops.add(new Op.Remove(KHA_SOURCE.path()));
        }
        if (!missing.isEmpty()) {
            ops.add(distribution.install(missing));
        }
        return Decision.of(
                missing.isEmpty()
                        ? "apt refuses " + KHA_SOURCE.path() + " together with the host's own sources"
                        : "missing: "
                                + missing.stream()
                                        .map(distribution::named)
                                        .sorted()
                                        .collect(Collectors.joining(", ")),
                ops);
    }
}
