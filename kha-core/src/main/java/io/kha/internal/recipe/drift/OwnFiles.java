package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Kubeadm;
import io.kha.internal.adoption.Documents;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.endpoint.KeepalivedRuns;
import io.kha.internal.recipe.endpoint.NginxRuns;
import io.kha.internal.recipe.endpoint.ProxyCheck;
import io.kha.internal.recipe.endpoint.ReadyApiserversListed;
import io.kha.internal.recipe.etcd.EtcdConfigured;
import io.kha.internal.recipe.etcd.EtcdGuarded;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.network.BridgeNetwork;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.runtime.ContainerdNeed;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.recipe.runtime.ImageMirrors;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.KubeletUnit;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Harmless;
import io.kha.internal.step.Scope;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Build;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds edits of the files that kha renders, by asking their steps what they would write. */
record OwnFiles(Recipe recipe) implements Comparison {
    private static final Function<Cluster, List<Host>> BEHIND_VIP =
            Where.when(cluster -> cluster.endpoint().vip().isPresent(), Cluster::masters);
    private static final List<Placement> WRITERS = List.of(
            Placement.on(ProxyCheck::nodes, NginxRuns.asProxy()),
            Placement.on(ProxyCheck::nodes, ReadyApiserversListed.forProxy()),
            Placement.on(BEHIND_VIP, NginxRuns.behindVip()),
            Placement.on(BEHIND_VIP, ReadyApiserversListed.behindVip()),
            Placement.on(BEHIND_VIP, KeepalivedRuns.keepingPeers()),
            Placement.on(Where::nodes, new BridgeNetwork()),
            Placement.on(Where::nodes, new ImageMirrors()),
            Placement.on(Cluster::etcdMembers, new EtcdGuarded()));

    /** Files that follow the running cluster: its ready apiservers, and the version and keys with which snapshots are labelled. */
    private static final Set<String> FOLLOWING = Set.of(ReadyApiservers.LIST, "/etc/kha/snapshots/backup.json");

    /** The sections of a definition on which none of these files depends, except the timer's. */
    private static final Set<String> UNRELATED = Set.of("kubernetes", "kubeadm", "maintenance", "addons", "downloads");

    private static final Pattern ETCD_UNIT = Pattern.compile("(?s)KHA_CONFIG=(\\w+).*?\nExecStart=(\\S+)");

    /** A recipe that replaces or wraps a step may give its files any content. */
    private boolean has(Step own) {
        return recipe.placements().stream()
                .anyMatch(it ->
                        own.getClass().isInstance(it.step()) && it.step().id().equals(own.id()));
    }

    private Stream<Step> writers(Host host, Cluster cluster) {
        // The timer's step is in a later chapter, so it comes from the recipe.
        var timer = recipe.placements().stream().filter(it -> isTimer(it.step()));
        return Stream.concat(WRITERS.stream(), timer)
                .filter(it -> it.where().apply(cluster).contains(host))
                .map(Placement::step)
                .filter(this::has);
    }

    private static boolean isTimer(Step step) {
        return Trait.SETS_TIMER.isOf(step.id()) && Harmless.isOwn(step);
    }

    /** The timer's script names its binaries and etcd's addresses, which edits of most sections can change. */
    private static boolean isTimerPending(Fleet fleet) {
        return !History.of(fleet).pendingEdits(fleet).isEmpty();
    }

    /** The steps of these units need the binaries, which a check does not have. */
    private Map<String, String> units(Host host, Cluster cluster) {
        return EditsByHand.areCompared(host, cluster) && KubernetesFiles.sent(cluster) && has(new KubernetesFiles())
                ? Map.of(KubernetesFiles.UNIT, KubeletUnit.unit(), UnitFiles.KUBEADM_DROP_IN, KubeletUnit.dropIn())
                : Map.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads =
                new ArrayList<Read<?>>(scope.cluster().masters().contains(scope.host()) ? History.READS : List.of());
        writers(scope.host(), scope.cluster()).forEach(step -> reads.addAll(step.reads(scope)));
        units(scope.host(), scope.cluster()).keySet().stream().sorted().forEach(path -> reads.add(Read.text(path)));
        reads.add(KubeletSkew.ADOPTED);
        reads.addAll(HostUnit.reads(HostUnit.programs(scope.host(), scope.cluster()), scope));
        if (hasEtcdUnit(scope.host(), scope.cluster())) {
            reads.addAll(EtcdMember.of(scope).reads());
        }
        return reads;
    }

    /** The last apply, if it has given the host this definition's files. Otherwise a difference is only pending work. */
    static Optional<History.Entry> applied(Seen seen, Fleet fleet) {
        return fleet.cached(
                        OwnFiles.class,
                        () -> History.of(fleet)
                                .newest()
                                .filter(last -> last.ended()
                                        && related(last.form().yaml())
                                                .equals(related(NormalForm.of(fleet.cluster(), fleet.inventory())
                                                        .yaml()))))
                .filter(last -> !last.absent().contains(seen.host().name()));
    }

    private static Map<String, Object> related(String definition) {
        var fields = new HashMap<>(Documents.fields(definition));
        // Until Docker ends, the version decides the runtime, and with it how nginx runs.
        var old = KubeletSkew.version(String.valueOf(fields.get("kubernetes")))
                .filter(version -> new Release(version).hasDockershim());
        fields.keySet().removeAll(UNRELATED);
        old.ifPresent(version -> fields.put("kubernetes", version.toString()));
        return fields;
    }

    /** How each file differs from what this version of kha writes; an empty text if it does not. */
    private Map<String, String> differences(Seen seen, Fleet fleet) {
        var wanted = new TreeMap<>(units(seen.host(), fleet.cluster()));
        if (!wanted.isEmpty() && KubeletSkew.isKept(seen, fleet.cluster())) {
            wanted.clear(); // the units are not kha's yet
        }
        if (ContainerdNeed.hosts(fleet.cluster()).contains(seen.host()) && has(new ContainerdPlaced())) {
            wanted.putAll(Known.orElse(() -> ContainerdPlaced.unitFiles(seen, fleet.cluster()), Map.of()));
        }
        writers(seen.host(), fleet.cluster()).forEach(step -> {
            if (Known.orElse(() -> step.decide(seen, fleet), Decision.satisfied()) instanceof Decision.Change change
                    && !(isTimer(step) && isTimerPending(fleet))) {
                for (var write : Lists.only(Op.WriteFile.class, change.ops())) {
                    // A recipe may go without the step, so only the plan can tell that its file is missing.
                    var present = Known.orElse(() -> seen.text(write.path()), "");
                    if (write.content() instanceof Content.Text text && !present.isEmpty()) {
                        wanted.put(write.path(), text.text());
                    }
                }
            }
        });
        wanted.keySet().removeIf(path -> path.startsWith("/var/") || FOLLOWING.contains(path));
        wanted.putAll(Known.orElse(() -> ofBinaries(seen, fleet), Map.of()));
        wanted.putAll(Known.orElse(() -> ofEtcd(seen, fleet), Map.of()));
        wanted.replaceAll((path, text) ->
                Known.orEmpty(() -> difference(path, seen.text(path), text)).orElse(""));
        return wanted;
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        var all = new ArrayList<Drift>();
        differences(seen, fleet).forEach((path, what) -> {
            if (what.isEmpty() || applied(seen, fleet).isEmpty()) {
                return;
            }
            var exists = !seen.text(path).isEmpty();
            var sameKha = applied(seen, fleet).orElseThrow().build().equals(Build.current());
            if (sameKha || !exists || !isUsual(path, what, fleet)) {
                var keep = exists && path.contains("/systemd/")
                        ? "keep settings of your own in a drop-in with another name, and "
                        : "";
                all.add(new Drift(path, Drift.Kind.EDITED, what, Remedies.of(keep, LostFiles.APPLY)));
            }
        });
        return all;
    }

    /** Whether most hosts with a file differ in the same line, as when another version of kha wrote it. */
    private boolean isUsual(String path, String difference, Fleet fleet) {
        var counts = fleet.cached(
                List.of(OwnFiles.class, path),
                () -> fleet.answering(DriftCheck.checked(fleet.cluster())).stream()
                        .map(fleet::seen)
                        .filter(seen -> Known.orElse(() -> !seen.text(path).isEmpty(), false))
                        .map(seen -> differences(seen, fleet).getOrDefault(path, ""))
                        .collect(Collectors.groupingBy(it -> it, Collectors.counting())));
        return 2 * counts.getOrDefault(difference, 0L)
                > counts.values().stream().mapToLong(it -> it).sum();
    }

    private static Map<String, String> ofBinaries(Seen seen, Fleet fleet) {
        var files = new HashMap<String, String>();
        HostUnit.of(HostUnit.programs(seen.host(), fleet.cluster()), seen.host(), fleet)
                .forEach(unit -> files.putAll(Optional.of(unit.written(seen))
                        .filter(texts -> !texts.isEmpty())
                        .or(() -> Known.orEmpty(() -> applied(seen, fleet)
                                .flatMap(last -> fleet.cached(last, () -> earlier(last, fleet.cluster())))
                                .map(was -> new HostUnit(unit.program(), unit.host(), was, unit.inventory())
                                        .written(seen))))
                        .orElse(Map.of())));
        return files;
    }

    /** The definition with the version, flags and fields of an apply. A unit's digest tells whether it was written from that. */
    private static Optional<Cluster> earlier(History.Entry last, Cluster cluster) {
        var was = Documents.first(last.definition());
        try {
            return Optional.of(cluster.with(c -> c.kubernetes(asText(was.path("kubernetes")))
                    .kubeadm(k -> {
                        for (var program : Kubeadm.Component.values()) {
                            var key = program.name().toLowerCase(Locale.ROOT).replace("_m", "M");
                            k = k.withoutExtraArgs(program, k.extraArgs(program).keySet())
                                    .extraArgs(program, KubeadmSettings.arguments(was.at("/kubeadm/extraArgs/" + key)));
                        }
                        return k.withoutKubeletFields(k.kubelet().keySet())
                                .withoutKubeProxyFields(k.kubeProxy().keySet())
                                .kubelet(Documents.fields(
                                        was.at("/kubeadm/kubelet").toString()))
                                .kubeProxy(Documents.fields(
                                        was.at("/kubeadm/kubeProxy").toString()));
                    })));
        } catch (InvalidClusterException | IllegalArgumentException _) {
            return Optional.empty(); // today's other settings do not go with these, so no unit was written from them
        }
    }

    private static boolean hasEtcdUnit(Host host, Cluster cluster) {
        return cluster.etcdMembers().contains(host) && !cluster.etcd().isStacked() && !Runtimes.runsEtcd(cluster);
    }

    /** The binary and its digest are taken from the unit. Earlier releases wrote the flags in another order. */
    private Map<String, String> ofEtcd(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var unit = ETCD_UNIT.matcher(hasEtcdUnit(seen.host(), cluster) ? seen.text(EtcdUnit.PATH) : "");
        if (!unit.find() || !has(new EtcdConfigured())) {
            return Map.of();
        }
        var sorted = EtcdArguments.of(
                cluster,
                seen.host(),
                cluster.etcdMembers(),
                EtcdMember.of(seen.host(), fleet).added(seen));
        Function<EtcdArguments, Map<String, String>> files =
                flags -> EtcdUnit.files(cluster, flags, unit.group(2), unit.group(1));
        return sorted.unsorted(cluster).stream()
                .map(files)
                .filter(texts ->
                        texts.keySet().stream().allMatch(path -> seen.text(path).equals(texts.get(path))))
                .findFirst()
                .orElseGet(() -> files.apply(sorted));
    }

    private static List<String> settings(String unit) {
        return unit.lines()
                .map(String::strip)
                .filter(line -> !line.matches("([#;].*)?"))
                .toList();
    }

    private static Optional<String> difference(String path, String has, String wanted) {
        // kubeadm's packages and releases comment this file in their own ways.
        if (path.equals(UnitFiles.KUBEADM_DROP_IN) && settings(has).equals(settings(wanted))) {
            return Optional.empty();
        }
        int line = Arrays.mismatch(has.lines().toArray(), wanted.lines().toArray()) + 1;
        return Optional.of(has.isEmpty() ? "is missing or empty" : "differs in line " + line + " from what kha writes")
                .filter(_ -> line > 0);
    }
}
