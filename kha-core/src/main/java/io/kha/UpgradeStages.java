package io.kha;

import io.kha.internal.engine.Engine;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.operations.RunningVersions;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.node.WorkersBehind;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Derives the definitions that lead from the running versions to a definition's. Nothing is stored: the hosts tell what is left. */
final class UpgradeStages {
    private final Cluster target;
    private final List<Version> masters;
    private final List<Host> joining;
    private final boolean kept;

    /** As the stages so far leave them. */
    private final Map<Host, Version> workers = new LinkedHashMap<>();

    /** Keeps the target's DNS names, which each plan looks up for itself. */
    private UpgradeStages(Cluster target, RunningVersions running) {
        this.target = target;
        this.masters = running.masters();
        this.kept = running.kept();
        this.joining =
                running.joining().stream().map(Host::name).map(target::host).toList();
        var byName = new HashMap<String, Version>();
        running.workers().forEach((worker, has) -> byName.put(worker.name(), has));
        target.workers().forEach(worker -> workers.computeIfAbsent(worker, it -> byName.get(it.name())));
    }

    /** The command asks after every refused plan, so the workers are read only if the masters have a minor version to go. */
    static List<Cluster> of(Engine engine, Cluster target, Cluster resolved) throws InterruptedException {
        var ofMasters = new UpgradeStages(target, RunningVersions.of(engine, resolved, resolved.masters()));
        return ofMasters.versions().isEmpty()
                ? List.of(target)
                : new UpgradeStages(target, RunningVersions.of(engine, resolved, Where.nodes(resolved))).all();
    }

    private List<Cluster> all() {
        var versions = versions();
        versions.stream().findFirst().ifPresent(first -> joining.forEach(worker -> workers.put(worker, first)));
        var stages = new ArrayList<Cluster>();
        for (int i = 0; i + 1 < versions.size(); i++) {
            stages.add(stage(versions.get(i), tooOldFor(versions.get(i + 1))));
        }
        return Lists.with(stages, target);
    }

    /** The versions of all stages; none where only the target's plan can tell what is wrong. */
    private List<Version> versions() {
        if (masters.isEmpty()) {
            return List.of();
        }
        var oldest = Collections.min(masters);
        var running = Collections.max(masters);
        var to = target.kubernetes();
        if (running.minor() >= to.minor() || !Artifacts.followVersion(target, oldest)) {
            return List.of();
        }
        if (!Release.of(target).isKnown()
                && to.minor() > running.minor() + 1) { // a typo would go too far, with no way back
            throw ErrorCode.VERSION_SKEW.exception("Kubernetes " + to + " is newer than 1." + Release.NEWEST
                    + ", the newest version that this kha knows, and the cluster runs " + running
                    + ". Check the version. Beyond 1." + Release.NEWEST + ", upgrade by one minor version at a time");
        }
        var versions = Lists.with(
                IntStream.range(running.minor() + 1, to.minor())
                        .mapToObj(minor -> named(minor).orElseGet(() -> Artifacts.newest(minor)))
                        .toList(),
                to);
        if (oldest.minor() < running.minor()) { // an upgrade has not ended
            return Lists.concat(List.of(named(running.minor()).orElse(running)), versions);
        }
        return tooOldFor(versions.getFirst()).isEmpty() ? versions : Lists.concat(List.of(running), versions);
    }

    private Optional<Version> named(int minor) {
        return target.maintenance().upgradeThrough().stream()
                .map(Version::parse)
                .filter(version -> version.minor() == minor)
                .findFirst();
    }

    private List<Host> tooOldFor(Version version) {
        return workers.entrySet().stream()
                .filter(worker -> worker.getValue().minor() < KubeletSkew.oldest(version))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Holds all pools but those of the workers that are due. The workers without a pool count as one. */
    private Cluster stage(Version version, List<Host> due) {
        for (var worker : due) {
            if (target.holdsVersion(worker)) {
                throw ErrorCode.VERSION_SKEW.exception(
                        worker.name() + " is held at " + workers.get(worker) + ": " + WorkersBehind.release(target));
            }
        }
        var released = due.stream().map(this::pool).collect(Collectors.toSet());
        var held = target.workers().stream()
                .filter(worker -> target.holdsVersion(worker) || KubeletSkew.allowsHolding(version))
                .map(this::pool)
                .filter(pool -> !released.contains(pool))
                .collect(Collectors.toSet());
        workers.replaceAll((worker, has) -> held.contains(pool(worker)) ? has : version);
        boolean usual = released.isEmpty() ? !held.isEmpty() : held.contains("");
        // A pool is only edited where it has to be, because plans show each edit.
        var pools = target.pools().stream()
                .map(pool -> {
                    boolean hold = held.contains(pool.name());
                    boolean runs = hold || released.contains(pool.name());
                    return !runs || pool.holdVersion().orElse(usual) == hold ? pool : pool.holdVersion(hold);
                })
                .toList();
        // Otherwise adopted nodes would keep their kubelets in a stage with the running version.
        var through = kept && masters.contains(version)
                ? List.of(version.toString())
                : target.maintenance().upgradeThrough();
        try {
            var stage = target.with(c -> c.kubernetes(version.toString())
                    .maintenance(m -> m.holdWorkers(usual).upgradeThrough(through))
                    .pools(pools));
            return new Cluster(stage.draft, stage.warnings(), Map.of(), stage.wording(), target.sources);
        } catch (InvalidClusterException e) {
            throw ErrorCode.VERSION_SKEW.exception(
                    "the upgrade goes through Kubernetes " + version
                            + ", which does not support some settings of the definition.\n  Upgrade first, and add these settings afterwards.\n  "
                            + e.getMessage(),
                    e);
        }
    }

    private String pool(Host worker) {
        return target.node(worker).pool().map(Pool::name).orElse("");
    }
}
