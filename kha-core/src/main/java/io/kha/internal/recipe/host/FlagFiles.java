package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.Extras;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that the definition's flags name and that a program would not find. It ends at once without them. */
public final class FlagFiles {
    /** The flags whose value is a file to read. The program creates the files of the exceptions, or does without them. */
    private static final Pattern READ = Pattern.compile(
            "(?!(log-file|lock-file|bootstrap-kubeconfig)$).*(file|config|-conf|-certificate|-key|-authority)");

    /** The files that kubeadm and the kubelet make, and devices. */
    private static final Pattern MADE = Pattern.compile("/dev/.*|/var/lib/kubelet/(pki/.*|config\\.yaml)"
            + "|/etc/kubernetes/((admin|kubelet|controller-manager|scheduler)\\.conf|pki/(ca|sa|front-proxy-(ca|client)"
            + "|apiserver(-(kubelet|etcd)-client)?|etcd/(ca|server|peer|healthcheck-client))\\.(crt|key|pub))");

    /** @param onHost where the host has the file; empty if the program's pod sees no such place of the host */
    private record Named(Component component, String flag, String path, Optional<String> onHost) {
        String program() {
            var name = component.name().toLowerCase(Locale.ROOT).replace('_', '-');
            return component == Component.KUBELET ? name : "kube-" + name;
        }

        /** The flag's key in the definition. Any pool may give it to the kubelet instead. */
        String key(Cluster cluster) {
            var ofAll = "kubeadm.extraArgs." + component.name().toLowerCase(Locale.ROOT);
            return (cluster.kubeadm().extraArgs(component).containsKey(flag) ? ofAll : "pools.*.kubeletArgs") + "."
                    + flag;
        }

        /** Whether Secrets could not be read without the flag, or a check of access would be off. */
        boolean protects() {
            return flag.matches(
                    "(encryption|authentication|authorization|admission|audit)-.*|.*(-ca-?file|-authority)");
        }

        String words() {
            return program() + "'s flag " + flag + " names " + path;
        }
    }

    private FlagFiles() {}

    /** None for a definition without such flags. */
    static List<Read<?>> reads(Host host, Cluster cluster) {
        return named(host, cluster).stream()
                .<Read<?>>map(
                        file -> file.onHost().map(Read::file).orElseGet(() -> Apiservers.manifest(file.program())))
                .toList();
    }

    /** An error for each such file, except those that are {@code coming}. */
    public static List<Diagnostic> missing(Seen seen, Fleet fleet, Predicate<String> coming) {
        var files = named(seen.host(), fleet.cluster()).stream().filter(file -> !isLeft(file, seen, fleet));
        return missing(files.toList(), seen, fleet, coming);
    }

    /** Tells of a file that a master would lack if the definition were edited like this. */
    public static Optional<String> lackedWith(Cluster edited, Fleet fleet) {
        for (var master : fleet.answering(edited.masters())) {
            var seen = fleet.seen(master);
            var files = new ArrayList<>(named(master, edited));
            files.removeAll(named(master, fleet.cluster()));
            var problems = Known.asked(
                    () -> missing(files, seen, fleet, edited.system().files()::containsKey));
            if (!problems.orElse(List.of()).isEmpty()) {
                return Optional.of("on " + master + ", "
                        + problems.orElseThrow().getFirst().what());
            }
        }
        return Optional.empty();
    }

    /** Whether a restore leaves the flag to the next apply. kubeadm gives a joining master no flag that is new to the cluster. */
    private static boolean isLeft(Named file, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (fleet.leavesEdits(seen.host())) {
            return !isUsed(file, seen, cluster);
        }
        return fleet.leavesEdits(Fleet.API)
                && cluster.binaries().isEmpty()
                && file.component() != Component.KUBELET
                && fleet.answering(cluster.masters()).stream().noneMatch(it -> isUsed(file, fleet.seen(it), cluster));
    }

    private static boolean isUsed(Named file, Seen seen, Cluster cluster) {
        return Known.orElse(() -> seen.text(flagFile(file, cluster)).contains(file.path()), true);
    }

    /** Those of the errors whose flag the host has already. */
    static List<Diagnostic> missingInUse(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var used = named(seen.host(), cluster).stream().filter(file -> isUsed(file, seen, cluster));
        return missing(used.toList(), seen, fleet, _ -> false);
    }

    private static String flagFile(Named file, Cluster cluster) {
        if (cluster.binaries().isPresent()) {
            return UnitFiles.flagFile(UnitProgram.valueOf(file.component().name()), cluster);
        }
        return (file.component() == Component.KUBELET ? NodeFiles.FLAGS : Apiservers.manifest(file.program())).path();
    }

    private static List<Diagnostic> missing(List<Named> files, Seen seen, Fleet fleet, Predicate<String> coming) {
        var problems = new ArrayList<Diagnostic>();
        for (var file : files) {
            var path = file.onHost().orElse(null);
            if (path == null && !runsWith(file, seen)) {
                problems.add(Reported.error(
                        fleet,
                        seen.host().name(),
                        file.words() + ", but its pod does not see that file of the host",
                        Remedies.of("mount the file into the pod with ", Remedy.EXTRA_VOLUMES)));
            } else if (path != null && !seen.get(Read.file(path)).exists() && !coming.test(path)) {
                problems.add(Reported.error(
                        fleet,
                        seen.host().name(),
                        file.words() + ", but the host has no " + (path.equals(file.path()) ? "such file" : path),
                        Remedies.either(
                                "put the file on the host",
                                KeyEdits.remove("the flag from the definition", file.key(fleet.cluster()))
                                        .byHandIf(file.protects()))));
            }
        }
        return problems;
    }

    /** Whether the pod has the flag already. Then it has a volume that the definition does not know, or the image has the file. */
    private static boolean runsWith(Named file, Seen seen) {
        return seen.text(Apiservers.manifest(file.program()).path()).contains("--" + file.flag() + "=" + file.path());
    }

    private static List<Named> named(Host host, Cluster cluster) {
        var all = new ArrayList<Named>();
        for (var component : Component.values()) {
            var flags = component == Component.KUBELET
                    ? cluster.node(host).kubeletArgs()
                    : cluster.kubeadm().extraArgs(component);
            flags.forEach((flag, value) -> {
                var hosts = component == Component.KUBELET ? Where.nodes(cluster) : cluster.masters();
                if (READ.matcher(flag).matches() && hosts.contains(host)) {
                    paths(flag, value)
                            .filter(path -> path.matches("/\\P{Cntrl}+")
                                    && !MADE.matcher(path).matches()
                                    && !ControlPlaneFiles.has(cluster, component, path))
                            .forEach(path ->
                                    all.add(new Named(component, flag, path, onHost(path, component, cluster))));
                }
            });
        }
        return all;
    }

    private static Stream<String> paths(String flag, String value) {
        return flag.equals("tls-sni-cert-key") // CERTIFICATE,KEY:NAMES
                ? Stream.of(value.replaceFirst(":.*", "").split(",", -1))
                : Stream.of(value);
    }

    private static Optional<String> onHost(String path, Component component, Cluster cluster) {
        if (component == Component.KUBELET
                || cluster.binaries().isPresent()
                || !Release.of(cluster).isMaintained()) { // kubeadm mounted other folders then
            return Optional.of(path);
        }
        return HostFileReaders.onHost(path, Extras.visible(cluster, component));
    }
}
