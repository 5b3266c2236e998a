package io.kha.internal.recipe.binaries;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.NodeIdentity;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.CloudFlags;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.KubeletState;
import io.kha.internal.render.SettingLines;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Notes in a node's marker file the settings that a running cluster cannot change, and refuses others. kubeadm's nodes have an empty marker. */
public final class SettingsKept extends NamedStep {

    /** Defaults that a marker file does not name, because earlier releases had no choice. */
    private static final List<String> UNNOTED = List.of("serviceProxy=kube-proxy", "cloudProvider=none");

    public SettingsKept() {
        super(StepId.BINARIES_SETTINGS, "the host has a record of its immutable settings");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(
                Roles.reads(),
                Read.text(Notes.MASTER),
                Read.text(Notes.WORKER),
                Read.text(UnitFiles.flagFile(UnitProgram.KUBELET, scope.cluster())));
    }

    private static Map<String, Object> settings(boolean master, Host host, Cluster cluster) {
        var network = cluster.network();
        var settings = new TreeMap<String, Object>(Map.of(
                "role",
                master ? "master" : "worker",
                "endpoint",
                cluster.endpoint().hostPort(),
                "bindPort",
                cluster.kubeadm().bindPort(),
                "network",
                network.kind().name().toLowerCase(Locale.ROOT) + " " + IpFamily.podSubnets(cluster) + " /"
                        + IpFamily.joined(cluster, IpFamily::nodePrefix)
                        + (Flanneld.isUsed(cluster)
                                ? " flanneld " + network.backend() + (Flanneld.readsV2(cluster) ? " v2" : " v3")
                                : ""),
                "serviceSubnet",
                IpFamily.serviceSubnets(cluster),
                "dnsDomain",
                cluster.dnsDomain(),
                "runtime",
                cluster.runtime(),
                "plainHttp",
                EtcdArguments.isPlain(cluster)));
        settings.put("serviceProxy", cluster.serviceProxy().toString());
        settings.put(
                "cloudProvider", cluster.cloudProvider().map(Object::toString).orElse("none"));
        Optional.ofNullable(CloudFlags.of(cluster, host).get(CloudFlags.ID))
                .ifPresent(id -> settings.put("cloudProvider.providerId", id));
        return settings;
    }

    private static Optional<Decision> otherFolders(Seen seen, Cluster cluster) {
        var unit = seen.text(UnitFiles.flagFile(UnitProgram.KUBELET, cluster));
        // A value that systemd needs quoted is only recognized if the definition has it too.
        Function<String, Optional<String>> running = flag -> Optional.ofNullable(
                        cluster.node(seen.host()).kubeletArgs().get(flag))
                .filter(value -> UnitFiles.has(unit, "--" + flag + "=" + value, cluster))
                .or(() -> Matches.of(Pattern.compile("--" + flag + "=([^\\s\"']+)"), unit)
                        .findFirst());
        return unit.contains(UnitFiles.HEAD) ? KubeletState.moved(seen.host(), cluster, running) : Optional.empty();
    }

    /** Refuses a node that was made in the other way than the definition says. */
    public static Decision otherWay(Seen seen, Cluster cluster) {
        return Decision.refused(
                seen.host().name(),
                cluster.binaries().isPresent()
                        ? "the node was set up with kubeadm, but the definition sets `binaries`"
                        : "the node was set up without kubeadm, but the definition does not set `binaries`",
                "keep the installation method that the cluster was built with, because kha does not convert clusters");
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var master = fleet.cluster().masters().contains(seen.host());
        var settings = settings(master, seen.host(), fleet.cluster());
        var noted = seen.text(Notes.MASTER) + seen.text(Notes.WORKER);
        if (noted.isEmpty()) {
            return Roles.isNode(seen)
                    ? otherWay(seen, fleet.cluster())
                    : Decision.of(
                            "the host is not a node yet",
                            NeededOps.text(
                                    seen,
                                    master ? Notes.MASTER : Notes.WORKER,
                                    settings.entrySet().stream()
                                            .filter(setting -> !UNNOTED.contains(setting.toString()))
                                            .map(setting -> setting + "\n")
                                            .collect(Collectors.joining())));
        }
        var changed = Stream.concat(
                        noted.lines(), UNNOTED.stream().filter(line -> !noted.contains(SettingLines.name(line) + "=")))
                .map(line -> line.split("=", 2))
                .filter(was -> was.length == 2
                        && !was[1].equals(settings.getOrDefault(was[0], was[1]).toString()))
                .map(was -> was[0] + " (" + was[1] + " -> " + settings.get(was[0]) + ")")
                .toList();
        return changed.isEmpty()
                ? NodeIdentity.refusal(seen.host(), fleet)
                        .or(() -> otherFolders(seen, fleet.cluster()))
                        .orElseGet(Decision::satisfied)
                : Reported.refused(
                        fleet,
                        seen.host().name(),
                        "the definition changes immutable settings of the node",
                        String.join(", ", changed),
                        Remedies.of("keep these settings")
                                .or(
                                        "or reset first, with ",
                                        Remedy.RESET_HOSTS.on(seen.host()),
                                        " to change a host's role")
                                .orAfter(
                                        ", ",
                                        "or with ",
                                        Remedy.RESET_CLUSTER,
                                        " to change any other immutable setting"));
    }
}
