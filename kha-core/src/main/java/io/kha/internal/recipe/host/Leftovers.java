package io.kha.internal.recipe.host;

import io.kha.Cni;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.OtherNetworks;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds leftovers of earlier clusters on hosts that are not nodes yet, which {@code kubeadm reset} does not remove. They do harm: the
 * runtime uses the first CNI configuration by name, a bridge keeps its old address, and the last drop-in decides how the kubelet
 * starts.
 */
final class Leftovers {
    private static final String LINKS = "/sys/class/net/";
    private static final String KUBELET = "/etc/systemd/system/kubelet.service.d/";
    private static final Pattern COMMAND = Pattern.compile("(?m)^[ \\t]*ExecStart[ \\t]*=[ \\t]*[^\\s].*");
    private static final List<String> DISTRIBUTIONS = List.of("k3s", "k0s", "rke2", "snap.microk8s");
    private static final String PORTS = LINKS + "cni0/brif/";

    private Leftovers() {}

    private static boolean free(Seen seen, Fleet fleet) {
        return Where.isNode(fleet.cluster(), seen.host())
                && !seen.get(Roles.KUBELET).exists();
    }

    private static boolean network(Fleet fleet) {
        return fleet.cluster().network().kind() != Cni.Kind.NONE && !Flanneld.isUsed(fleet.cluster());
    }

    /** Refuses a host on which the kubelet or the pod network would fail; empty if there is no problem. */
    static Optional<Decision> refusal(Seen seen, Fleet fleet, boolean claimed) {
        if (!free(seen, fleet)) {
            return OtherNetworks.replaced(seen, fleet);
        }
        var files = HostFiles.of(seen);
        return distribution(seen, files.keySet(), claimed)
                .or(() -> fleet.cluster().binaries().isPresent()
                        ? dropIn(seen, files)
                        : Release.of(fleet.cluster()).joins() ? kubelet(seen, fleet, files) : Optional.empty())
                .or(() -> OtherNetworks.inKernel(seen, fleet))
                .or(() -> OtherNetworks.configured(seen, fleet, claimed))
                .or(() -> network(fleet) ? bridge(seen, fleet, files.keySet(), claimed) : Optional.empty());
    }

    /** Refuses a host with another Kubernetes distribution, which uses the same ports. */
    private static Optional<Decision> distribution(Seen seen, Set<String> files, boolean claimed) {
        return files.stream()
                .filter(_ -> !claimed)
                .filter(path -> DISTRIBUTIONS.stream().anyMatch(name -> path.contains("/system/" + name)))
                .findFirst()
                .map(path -> Decision.refused(
                        seen.host().name(),
                        "another Kubernetes is installed (" + path + "), which uses the same ports",
                        "use another host, or uninstall the other Kubernetes"));
    }

    /** Refuses a drop-in that starts the kubelet without kubeadm's arguments. */
    private static Optional<Decision> kubelet(Seen seen, Fleet fleet, Map<String, String> files) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(KUBELET))
                .filter(path -> !commands(files, path).isEmpty())
                .reduce((_, last) -> last)
                .filter(path -> !commands(files, path).contains("KUBELET_KUBEADM_ARGS"))
                .map(path -> Reported.refused(
                        fleet,
                        seen.host().name(),
                        path + " starts the kubelet without the arguments of kubeadm (KUBELET_KUBEADM_ARGS)",
                        Remedies.of("add $KUBELET_KUBEADM_ARGS to the command in this file")
                                .or(
                                        "or, if nobody needs the file, run ",
                                        Remedies.command(
                                                        seen.host(),
                                                        "rm " + Words.quote(path) + " && systemctl daemon-reload")
                                                .as("`rm " + path + " && systemctl daemon-reload`"))));
    }

    /** Refuses a drop-in that would replace the command in kha's own unit. */
    private static Optional<Decision> dropIn(Seen seen, Map<String, String> files) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(KUBELET)
                        && !path.equals(UnitFiles.KUBEADM_DROP_IN)
                        && !commands(files, path).isEmpty())
                .findFirst()
                .map(path -> Decision.refused(
                        seen.host().name(),
                        path + " starts the kubelet with flags that differ from the definition's",
                        "move the flags into the definition's extraArgs, and remove the file"));
    }

    private static String commands(Map<String, String> files, String path) {
        return COMMAND.matcher(files.getOrDefault(path, "").replaceAll("\\\\\\R", " "))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }

    private static Optional<Decision> bridge(Seen seen, Fleet fleet, Set<String> files, boolean claimed) {
        return !claimed && files.stream().anyMatch(path -> path.startsWith(PORTS))
                ? Optional.of(Reported.refused(
                        fleet,
                        seen.host().name(),
                        "other containers on the host use the bridge cni0, which the pod network needs",
                        Remedies.of("use another host")
                                .or(
                                        Remedies.manual("or stop these containers"),
                                        ", then run ",
                                        Remedies.command(seen.host(), "ip link delete cni0"))))
                : Optional.empty();
    }

    /** Removes network links that no container uses. */
    static List<Op> ops(Seen seen, Fleet fleet) {
        if (!free(seen, fleet) || !network(fleet)) {
            return List.of();
        }
        var files = HostFiles.of(seen);
        if (files.keySet().stream().anyMatch(path -> path.startsWith(PORTS))) {
            return List.of();
        }
        var ops = new ArrayList<Op>();
        var links = Stream.of("cni0", "flannel.1")
                .filter(link -> files.containsKey(LINKS + link))
                .toList();
        links.forEach(link -> {
            files.remove(LINKS + link);
            ops.add(NeededOps.command(
                    List.of("ip", "link", "delete", link),
                    Duration.ofSeconds(30),
                    Map.of(HostFiles.READ, new CommandAnswer(0, HostFiles.answer(files), ""))));
        });
        return List.copyOf(ops);
    }
}
