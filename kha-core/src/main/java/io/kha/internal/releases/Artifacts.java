package io.kha.internal.releases;

import io.kha.AptPrograms;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Downloads;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.model.Charts;
import io.kha.internal.model.Draft;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.userfiles.ProgramFolder;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What kha downloads for a cluster, and for which of its hosts. */
public final class Artifacts {
    /** Those that the projects release for. */
    public static final List<Architecture> ARCHITECTURES =
            List.of(Architecture.AMD64, Architecture.ARM64, Architecture.PPC64LE, Architecture.S390X);

    /** Begins the names of the runtime's programs in an inventory. */
    public static final String RUNTIME = "runtime/";

    private Artifacts() {}

    /** Whether kha downloads a release's programs. pkgs.k8s.io begins with the same release. */
    public static boolean existFor(Version kubernetes) {
        return kubernetes.atLeast(1, 24);
    }

    /** Whether Kubernetes' own programs are downloaded. */
    public static boolean includeKubernetes(Cluster cluster) {
        return Draft.namesNoSource(cluster.programs());
    }

    /** The repository that the hosts install Kubernetes from; empty if kha sends the programs, or the hosts have them. */
    public static Optional<AptPrograms> packages(Cluster cluster) {
        return cluster.programs() instanceof AptPrograms apt && !Draft.namesNoSource(apt)
                ? Optional.of(apt)
                : Optional.empty();
    }

    /** Whether the definition's source has the programs of all versions after this one too. */
    public static boolean followVersion(Cluster cluster, Version from) {
        return from.atLeast(1, 23)
                && cluster.downloads().flatMap(Downloads::bundle).isEmpty()
                && cluster.programs() instanceof AptPrograms apt
                && apt.uri().isEmpty()
                && apt.version().isEmpty();
    }

    /** The newest release of a minor version that kha knows: the last of one without pinned digests, and else the newest with them. */
    public static Version newest(int minor) {
        var kubeadm = Pattern.compile("/v(1\\." + minor + "\\.\\d+)/bin/linux/amd64/kubeadm");
        var last = Map.of(24, 17, 25, 16, 26, 15, 27, 16, 28, 15, 29, 15, 30, 14);
        return PinnedDigests.ALL.keySet().stream()
                .flatMap(file -> kubeadm.matcher(file).results())
                .map(found -> Version.parse(found.group(1)))
                .max(Version::compareTo)
                .orElse(Version.parse("1." + minor + "." + last.getOrDefault(minor, 0)));
    }

    /** Whether the masters get a Helm, named or downloaded. */
    public static boolean sendsHelm(Cluster cluster) {
        return cluster.addons().helm().isPresent() || !Charts.of(cluster).isEmpty();
    }

    /**
     * All that a cluster may need; nothing if it does not download. Only some hosts need those of the {@linkplain Artifact#isRuntime runtime},
     * and an etcd in the folder of Kubernetes' programs goes before the download.
     */
    public static List<Artifact> of(Cluster cluster) {
        var all = new ArrayList<Artifact>();
        if (cluster.downloads().isEmpty()) {
            return all;
        }
        if (includeKubernetes(cluster)) {
            ProgramFolder.needed(cluster.binaries(), cluster.serviceProxy())
                    .forEach(name -> all.add(Artifact.named(name)));
            all.add(Artifact.CNI);
            if (cluster.binaries().isEmpty() && Release.of(cluster).needsCrictl()) {
                all.add(Artifact.CRICTL);
            }
        }
        var etcd = cluster.etcd();
        if (etcd.existing().isEmpty() && !etcd.isStacked() && etcd.programs().isEmpty()) {
            all.add(Artifact.ETCD);
        }
        if (sendsHelm(cluster) && cluster.addons().helm().isEmpty()) {
            all.add(Artifact.HELM);
        }
        all.addAll(List.of(Artifact.CONTAINERD, Artifact.RUNC));
        return all;
    }

    /** The files of a network that is given by name, by the names of their releases; none if the cluster does not download. */
    public static Map<String, ReleaseFile> charts(Cluster cluster) {
        var files = new TreeMap<String, ReleaseFile>();
        NetworkChart.named(cluster.network().name())
                .ifPresent(project -> cluster.downloads().ifPresent(downloads -> {
                    for (var chart : Lists.only(Chart.class, cluster.network().addons())) {
                        var artifact = NetworkChart.of(chart).isPresent()
                                ? Artifact.named(project.toString())
                                : Artifact.CALICO_CRDS;
                        var version = NetworkChart.version(chart).orElseThrow().toString();
                        files.put(chart.name(), new ReleaseFile(artifact, version, Architecture.AMD64, downloads));
                    }
                }));
        return files;
    }

    /** The hosts that may get an artifact. */
    public static List<Host> hosts(Artifact artifact, Cluster cluster) {
        return switch (artifact) {
            case ETCD -> Lists.concat(cluster.etcdMembers(), cluster.masters()); // masters take the snapshots
            case HELM, KUBE_APISERVER, KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER -> cluster.masters();
            default -> Lists.concat(cluster.masters(), cluster.workers());
        };
    }
}
