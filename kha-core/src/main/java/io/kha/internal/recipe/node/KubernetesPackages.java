package io.kha.internal.recipe.node;

import io.kha.AptPrograms;
import io.kha.Cluster;
import io.kha.Programs;
import io.kha.internal.recipe.base.AptSource;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.YumRepository;
import io.kha.internal.recipe.state.HeldPackages;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.AptPackages;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Installs kubeadm, kubelet and kubectl from a repository of packages, one repository per minor version, and keeps updates of the host from
 * changing their versions. If a host with apt already has that repository, kha uses the existing entry with its key, because apt reads no
 * sources at all when two entries disagree on a key.
 */
public final class KubernetesPackages extends NamedStep implements Reviewer {
    static final String KEY = "/etc/apt/keyrings/kha-kubernetes.asc";
    static final String RPM_KEY = "/etc/pki/rpm-gpg/kha-kubernetes.asc";
    private static final List<String> HELD = List.of("kubeadm", "kubectl", "kubelet");

    /** The held packages, and that of the CNI plugins. */
    public static final List<String> ALL = Lists.with(HELD, "kubernetes-cni");

    public KubernetesPackages() {
        super(StepId.KUBERNETES_PACKAGES, "the Kubernetes packages are installed and held");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (Artifacts.packages(scope.cluster()).isEmpty()) {
            return Lists.concat(
                    KeptPrograms.READS,
                    HeldPackages.reads(Lists.with(ALL, "cri-tools")),
                    scope.cluster().maintenance().hostUpdate().isPresent() ? Pending.UPDATES : List.of());
        }
        var reads = new ArrayList<Read<?>>(
                List.of(Read.text(Names.APT_SOURCE), Read.text(KEY), HostFiles.READ, new Read.Unit("kubelet.service")));
        reads.addAll(Lists.concat(KeptPrograms.READS, HeldPackages.reads(ALL)));
        reads.addAll(OsRelease.READS);
        reads.addAll(List.of(Read.text(repository(scope.cluster()).path()), Read.text(RPM_KEY), SigningKeys.USUAL));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (Artifacts.packages(cluster).isPresent() && !KeptPrograms.on(seen, cluster)) {
            return installed(HELD, seen, fleet);
        }
        if (cluster.programs() instanceof Programs.Present
                && Pending.hostUpdate(seen, cluster).isEmpty()) {
            return Decision.satisfied(); // the packages are the user's
        }
        var names = new ArrayList<>(HELD);
        if (KubernetesFiles.sent(cluster) && !KeptPrograms.on(seen, cluster)) { // kha writes over their files too
            var sent = fleet.inventory().programs().keySet();
            names.addAll(sent.contains("cni/loopback") ? List.of("kubernetes-cni") : List.of());
            names.addAll(sent.contains("crictl") ? List.of("cri-tools") : List.of());
        }
        var ops = HeldPackages.ops(names, seen).stream()
                .filter(op -> !(op instanceof Op.WriteFile it // the next apply would write the definition's file again
                        && cluster.system().files().containsKey(it.path())))
                .toList();
        return Decision.of("an update of the host could replace Kubernetes' binaries", ops);
    }

    /** Leaves the one package out whose program runs. */
    public static Decision withoutKubelet(Seen seen, Fleet fleet) {
        return installed(List.of("kubeadm", "kubectl"), seen, fleet);
    }

    private static Decision installed(List<String> held, Seen seen, Fleet fleet) {
        var apt = Artifacts.packages(fleet.cluster()).orElse(null);
        if (apt == null || KeptPrograms.on(seen, fleet.cluster())) {
            return Decision.satisfied();
        }
        var rpm = Distribution.of(seen).isRedHat();
        var version = fleet.cluster().kubernetes();
        var ops = new ArrayList<Op>();
        var source = rpm ? rpmSource(seen, fleet, apt, ops) : source(seen, fleet, apt, ops);
        Map<String, String> wanted = new TreeMap<>();
        for (var name : held) {
            var now = seen.get(new Read.Package(name));
            if (name.equals("kubelet")
                    && Roles.isNode(seen)
                    && !kubelet(seen, fleet.cluster(), apt).isEmpty()) {
                var refusal = VersionSkew.refusal(seen, fleet, now.version().replaceFirst("-.*", ""));
                if (refusal.isPresent()) {
                    return refusal.get();
                }
                continue; // the kubelet waits until the node is drained
            }
            if (!matches(now.version(), AptPackages.version(apt, version)) || !now.held() && !rpm) {
                wanted.put(name, AptPackages.version(apt, version));
            }
        }
        var plugins = !seen.get(new Read.Package("kubernetes-cni")).installed();
        var upgrade = !fleet.cluster().holdsVersion(seen.host())
                && !kubelet(seen, fleet.cluster(), apt).isEmpty();
        if (plugins || !wanted.isEmpty() || upgrade) {
            var expired = SigningKeys.refusal(seen, fleet, apt);
            if (expired.isPresent()) {
                return expired.get();
            }
        }
        if (plugins && rpm) {
            wanted.put("kubernetes-cni", "*");
        }
        if (!wanted.isEmpty()) {
            ops.add(new Op.Install(wanted, !rpm, source));
        }
        if (plugins && !rpm) {
            ops.add(new Op.Install(Map.of("kubernetes-cni", "*"), false)); // not held
        }
        var found = plugins || !wanted.isEmpty()
                ? "packages are missing, have another version, or are not held"
                : ops.isEmpty() ? "the kubelet is not enabled" : "the packages' repository or its signing key differs";
        ops.addAll(NeededOps.enabled(seen, "kubelet.service"));
        return Decision.of(found, ops);
    }

    /** Replaces the host's kubelet if the definition has another version. */
    public static List<Op> kubelet(Seen seen, Cluster cluster, AptPrograms apt) {
        var now = seen.get(new Read.Package("kubelet"));
        var wanted = AptPackages.version(apt, cluster.kubernetes());
        if (!now.installed() || matches(now.version(), wanted) || KeptPrograms.on(seen, cluster)) {
            return List.of();
        }
        var rpm = Distribution.of(seen).isRedHat();
        return List.of(new Op.Install(
                Map.of("kubelet", wanted), !rpm, rpm ? repository(cluster).path() : ""));
    }

    /** The repository for dnf and yum. Updates of the host leave out what the repository excludes. */
    private static YumRepository repository(Cluster cluster) {
        var apt = (AptPrograms) cluster.programs();
        return new YumRepository(
                "kha-kubernetes",
                "Kubernetes",
                AptPackages.rpmUri(apt, cluster.kubernetes()),
                !apt.isUnsigned(),
                apt.key().isPresent() ? "file://" + RPM_KEY : "",
                List.of("kubeadm", "kubectl", "kubelet", "kubernetes-cni", "cri-tools"));
    }

    private static String rpmSource(Seen seen, Fleet fleet, AptPrograms apt, List<Op> ops) {
        var repository = repository(fleet.cluster());
        ops.addAll(key(seen, fleet, apt, RPM_KEY));
        ops.addAll(NeededOps.text(seen, repository.path(), repository.text()));
        return repository.path();
    }

    /** The file with the repository's entry. Adds the operations that write kha's own entry, or remove it if the host has another. */
    private static String source(Seen seen, Fleet fleet, AptPrograms apt, List<Op> ops) {
        var uri = AptPackages.debUri(apt, fleet.cluster().kubernetes());
        var files = HostFiles.of(seen);
        files.remove(Names.APT_SOURCE);
        var others = AptSource.in(files).stream().filter(s -> s.isAt(uri)).toList();
        var key = others.stream() // entries for source code name a key too
                .filter(s -> !s.packages())
                .map(AptSource::signedBy)
                .findFirst()
                .orElse(apt.key().isPresent() ? KEY : "");
        var options = apt.isUnsigned() ? " [trusted=yes]" : key.isEmpty() ? "" : " [signed-by=" + key + "]";
        var text = "deb" + options + " " + uri + " /\n";
        var other = others.stream().filter(AptSource::packages).findFirst();
        var there = seen.get(Read.text(Names.APT_SOURCE)).exists();
        boolean own = other.isEmpty() || there && !AptSource.refuses(files, Names.APT_SOURCE, text);
        if (own && key.equals(KEY) || others.stream().anyMatch(s -> s.signedBy().equals(KEY))) {
            ops.addAll(key(seen, fleet, apt, KEY));
        }
        if (own) {
            ops.addAll(NeededOps.text(seen, Names.APT_SOURCE, text));
        } else if (there) {
            ops.add(new Op.Remove(Names.APT_SOURCE));
        }
        return own ? Names.APT_SOURCE : other.map(AptSource::file).orElse(Names.APT_SOURCE);
    }

    /** An old definition must not take a renewed key away. */
    private static List<Op> key(Seen seen, Fleet fleet, AptPrograms apt, String path) {
        return apt.key()
                .filter(_ -> !seen.get(Read.text(path)).exists() || !SigningKeys.hasExpired(fleet))
                .map(key -> NeededOps.file(seen, path, "0644", Content.of(key)))
                .orElse(List.of());
    }

    private static boolean matches(String installed, String wanted) {
        return wanted.endsWith("*")
                ? installed.startsWith(wanted.substring(0, wanted.length() - 1))
                : installed.equals(wanted);
    }

    @Override
    public Review review() {
        return new Review(Topic.PACKAGES, plan -> SigningKeys.warnings(plan.fleet()));
    }
}
