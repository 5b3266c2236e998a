package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.adoption.HostSettings;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what the hosts that a plan adds will lack of the nodes that are like them. */
public record NewHosts(List<Host> hosts, Fleet fleet) {
    /** What all nodes share shows on a few, and each may cost a round trip. */
    private static final int COMPARED = 5;

    private static final Remedies BY_HAND = Remedies.of(
            "make the settings that the new host needs by hand, or add them to the definition: kubeadm.extraArgs.kubelet, images.mirror,"
                    + " system.hosts, or a file in system.files such as a drop-in of containerd");

    public static List<Diagnostic> warnings(Reviewer.Draft plan) {
        return of(plan).flatMap(alike -> alike.warnings().stream()).toList();
    }

    /** The settings that these warnings name. */
    public static Set<String> named(Reviewer.Draft plan) {
        return of(plan).flatMap(alike -> alike.lacks().keySet().stream()).collect(Collectors.toSet());
    }

    private static Stream<NewHosts> of(Reviewer.Draft plan) {
        var fleet = plan.fleet();
        var changed = plan.steps().stream().map(PlannedStep::host).collect(Collectors.toSet());
        var added = fleet.answering(Where.nodes(fleet.cluster())).stream()
                .filter(host -> changed.contains(host.name()) && !hasJoined(host, fleet, true))
                .toList();
        return Lists.grouped(added, host -> kind(host, fleet.cluster())).values().stream()
                .map(hosts -> new NewHosts(hosts, fleet));
    }

    private static boolean hasJoined(Host host, Fleet fleet, boolean unknown) {
        return Known.orElse(() -> fleet.seen(host).get(Roles.KUBELET).exists(), unknown);
    }

    private static List<Object> kind(Host host, Cluster cluster) {
        return List.of(cluster.masters().contains(host), cluster.node(host).pool());
    }

    /** Those that the new hosts replace, and those of their pool, or else of their role, or else any. */
    private List<Host> siblings() {
        var cluster = fleet.cluster();
        var first = hosts.getFirst();
        var master = cluster.masters().contains(first);
        var joined = fleet.answering(Where.nodes(cluster)).stream()
                .filter(host -> hasJoined(host, fleet, false))
                .toList();
        var ofRole = joined.stream()
                .filter(host -> cluster.masters().contains(host) == master)
                .toList();
        var ofPool = ofRole.stream()
                .filter(host -> kind(host, cluster).equals(kind(first, cluster)))
                .toList();
        var leaving = fleet.answering(cluster.leaving()).stream()
                .filter(host -> hasJoined(host, fleet, false))
                .filter(host -> Known.orElse(() -> Roles.isMaster(fleet.seen(host)) == master, false));
        var alike = !ofPool.isEmpty() ? ofPool : !ofRole.isEmpty() ? ofRole : joined;
        return Stream.concat(leaving.limit(COMPARED), alike.stream().limit(COMPARED))
                .toList();
    }

    /** Settings that are alike in this share a warning. */
    private record Lack(List<String> owners, Remedies remedies) {}

    /** By the names of the settings. */
    private Map<String, Lack> lacks() {
        var all = new LinkedHashMap<String, Lack>();
        for (var sibling : siblings()) {
            Known.asked(() -> lacking(sibling))
                    .orElse(Map.of())
                    .forEach((name, remedies) -> all.computeIfAbsent(name, _ -> new Lack(new ArrayList<>(), remedies))
                            .owners()
                            .add(sibling.name()));
        }
        return all;
    }

    private List<Diagnostic> warnings() {
        var names = hosts.stream().map(Host::name).toList();
        var where = Lists.few(names);
        var problems = new ArrayList<Diagnostic>();
        Lists.grouped(lacks().entrySet(), Map.Entry::getValue).forEach((lack, settings) -> {
            var warning = Diagnostic.warning(where, where + " will lack settings of " + Lists.few(lack.owners()), "")
                    .withDetail(": ", settings.stream().map(Map.Entry::getKey).collect(Collectors.joining(", ")))
                    .withHosts(names);
            problems.add(lack.remedies().to(warning, fleet.cluster().wording()));
        });
        return problems;
    }

    /** The names of a node's settings that the new hosts do not get, each with its remedy. */
    private Map<String, Remedies> lacking(Host sibling) {
        var cluster = fleet.cluster();
        var first = hosts.getFirst();
        var seen = fleet.seen(sibling);
        var all = new LinkedHashMap<String, Remedies>();
        if (EditsByHand.areCompared(first, cluster)) {
            var kubelet = new KubeletEdits(seen, fleet);
            var edits = cluster.masters().contains(first)
                    ? EditsByHand.inDocuments(Baseline.Source.ANY, seen, fleet)
                    : kubelet.fields(Baseline.Source.ANY);
            Lists.concat(edits, kubelet.flags())
                    .forEach(edit -> all.put(
                            (edit.removed() ? "the removal of " : "") + edit.name() + " in " + edit.path(),
                            edit.howToKeep(fleet)));
        }
        // Adoption makes pools that list their hosts, and nothing else tells that a new one belongs there.
        var pool = cluster.node(sibling).pool().filter(its -> its.name().matches("(pool|masters)-\\d+"));
        if (pool.isPresent()
                && kind(first, cluster).equals(List.of(cluster.masters().contains(sibling), Optional.empty()))) {
            var remedies =
                    Remedies.of("add the new host to the pool " + pool.get().name() + " if it needs them");
            pool.get().kubeletArgs().keySet().forEach(flag -> all.put("the kubelet's --" + flag, remedies));
            pool.get().kubelet().keySet().forEach(field -> all.put("the kubelet's " + field, remedies));
        }
        unsaid(sibling).forEach((name, value) -> {
            if (hosts.stream()
                    .limit(COMPARED)
                    .anyMatch(host -> !value.equals(unsaid(host).get(name)))) {
                all.put(name, BY_HAND);
            }
        });
        return all;
    }

    private Map<String, String> unsaid(Host host) {
        try {
            return new HostSettings(fleet.seen(host)).unsaid(fleet.cluster(), hosts.getFirst());
        } catch (UnknownRead u) {
            throw u.with(HostSettings.FURTHER);
        }
    }
}
