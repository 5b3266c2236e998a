package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.internal.nodes.RunningPods;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.DigestDropIn;
import io.kha.internal.render.LoginFiles;
import io.kha.internal.render.Templates;
import io.kha.internal.render.TomlText;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends containerd, runc and a unit to the hosts that {@link ContainerdNeed} names. {@link RuntimeReady} then configures and starts it. A
 * node with a working containerd gets them later, while it is drained.
 */
public final class ContainerdPlaced extends FixedReadsStep implements Reviewer {
    private static final String SERVICE = ContainerdNeed.SERVICE;
    private static final String DROP_IN = DigestDropIn.path(SERVICE);
    private static final String UNIT_TEXT = Templates.text("containerd.service");
    private static final Read.File SELINUX = Read.text("/sys/fs/selinux/enforce");
    public static final String AUTHORITIES = "ca-certificates";

    /** The policy for runtimes and containers, which containerd's packages bring. Files get their labels when they are written. */
    public static final String POLICY = "container-selinux";

    public ContainerdPlaced() {
        super(
                StepId.RUNTIME_PROGRAMS,
                "containerd and runc are installed",
                scope -> Lists.concat(hostReads(), Machine.reads(scope.inventory())));
    }

    /** The unit and the drop-in of a containerd that kha has sent, by their paths. Needs {@link #hostReads}. */
    public static Map<String, String> unitFiles(Seen seen, Cluster cluster) {
        return ContainerdNeed.isFromKha(seen, cluster)
                        && !seen.text(Notes.CONTAINERD).isEmpty()
                ? Map.of(
                        ContainerdNeed.UNIT,
                        UNIT_TEXT,
                        DigestDropIn.path(SERVICE),
                        DigestDropIn.dropIn(digest(SentPrograms.of(seen))))
                : Map.of();
    }

    static List<Read<?>> hostReads() {
        var reads = new ArrayList<>(ContainerdNeed.reads());
        reads.addAll(OsRelease.READS);
        reads.addAll(List.of(Read.text(DROP_IN), Roles.KUBELET, SELINUX));
        Distribution.reads(Stream.of(AUTHORITIES, POLICY)).forEach(reads::add);
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!ContainerdNeed.isFromKha(seen, cluster)) {
            return Decision.satisfied();
        }
        return ContainerdNeed.refusal(seen, cluster)
                .<Decision>map(it -> it.refusal(seen, fleet))
                .or(() -> RuncOnKernel.refusal(seen, fleet))
                .or(() -> reason(seen, cluster)
                        .filter(_ -> !needsDrain(seen))
                        .map(reason -> Decision.change(reason, ops(seen, fleet))))
                .orElseGet(Decision::satisfied);
    }

    @Override
    public Review review() {
        return new Review(Topic.UPGRADE, plan -> EarlierRuntime.warnings(plan.fleet()));
    }

    /** Without a runtime a node runs no pods that a drain could spare, and its apiserver may be the only one. */
    private static boolean needsDrain(Seen seen) {
        var unit = seen.unit(SERVICE);
        var broken = seen.get(SentPrograms.NOTE).exists()
                && !unit.isActive()
                && !SentPrograms.of(seen)
                        .differing(RuntimeProject.CONTAINERD, seen)
                        .isEmpty();
        return seen.get(Roles.KUBELET).exists()
                && unit.exists()
                && !broken
                && !RuncOnKernel.failsNow(seen)
                && damagedRunc(seen).isEmpty();
    }

    /** Says so if the runc that kha has sent was changed, and now does not run or starts no control plane. No drain could end then. */
    public static Optional<String> damagedRunc(Seen seen) {
        var sent = SentPrograms.of(seen);
        return sent.differing(RuntimeProject.RUNC, seen).stream()
                .findFirst()
                .filter(path -> sent.byPath().containsKey(path)
                        && sent.differing(RuntimeProject.CONTAINERD, seen).isEmpty())
                .filter(_ -> RuntimeProject.RUNC.told(seen).isEmpty()
                        || Known.orElse(
                                () -> Roles.isMaster(seen)
                                        && seen.get(RunningPods.READ).out().isBlank(),
                                false))
                .map(path -> path + " is missing or damaged, so no container starts");
    }

    /** Why a node has to be drained for {@link #ops}; empty if it does not. */
    public static Optional<String> reasonToDrain(Seen seen, Fleet fleet) {
        return reason(seen, fleet.cluster()).filter(_ -> needsDrain(seen));
    }

    /** Whether a worker still has a runtime that the definition's Kubernetes cannot use. Its drain may follow the control plane's upgrade. */
    public static boolean isBehind(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return !cluster.masters().contains(seen.host())
                && Settled.unlessPending(() -> (cluster.kubernetes().atLeast(1, 24)
                                        && Pending.moveToContainerd(seen, cluster))
                                || (reasonToDrain(seen, fleet).isPresent() && RuntimeCheck.isTooOld(seen, cluster)))
                        .orElse(false);
    }

    /** What differs from the definition; empty if nothing does, or if the host is refused. */
    static Optional<String> reason(Seen seen, Cluster cluster) {
        if (!ContainerdNeed.isFromKha(seen, cluster)
                || ContainerdNeed.refusal(seen, cluster).isPresent()) {
            return Optional.empty();
        }
        var sent = SentPrograms.of(seen);
        var due = ContainerdNeed.of(seen, cluster);
        if (!due.isEmpty()) {
            return Optional.of(due.stream()
                    .map(project -> difference(project, sent, seen, cluster))
                    .collect(Collectors.joining("; ")));
        }
        var unit = seen.unit(SERVICE);
        if (!unit.exists() || !unitFiles(seen, sent).isEmpty()) {
            return Optional.of("containerd's unit is missing or differs");
        }
        return unit.isActive() && !unit.digest().equals(digest(sent))
                ? Optional.of("containerd has not been restarted with its new binaries")
                : Optional.empty();
    }

    private static String difference(RuntimeProject project, SentPrograms sent, Seen seen, Cluster cluster) {
        var wanted = project.wanted(cluster);
        return sent.version(project, seen)
                .map(has -> has.equals(wanted)
                        ? sent.differing(project, seen).getFirst() + " is missing or differs"
                        : "the host has " + project + " " + has + ", not " + wanted)
                .orElse(project + " is not installed");
    }

    /** Sends what differs, and restarts a containerd that runs. Containers run on meanwhile. */
    public static List<Op> ops(Seen seen, Fleet fleet) {
        var sent = SentPrograms.of(seen);
        var programs = new ArrayList<Op>();
        for (var project : ContainerdNeed.of(seen, fleet.cluster())) {
            for (var path : project.paths()) {
                var file = Objects.requireNonNull(
                        Machine.files(seen, fleet.inventory()).programs().get(RuntimeProject.file(path)), path);
                programs.addAll(NeededOps.file(seen, path, "0755", file));
                sent = sent.with(path, project.atHand(fleet), file.sha256());
            }
        }
        var ops = new ArrayList<>(packages(seen));
        ops.addAll(NeededOps.text(seen, SentPrograms.NOTE.path(), sent.text()));
        // The unit comes before the shim, so that no boot starts the package's containerd with the new shim.
        var shim = programs.stream().collect(Collectors.partitioningBy(ContainerdPlaced::writesShim));
        ops.addAll(shim.getOrDefault(false, List.of()));
        ops.addAll(unitFiles(seen, sent));
        ops.addAll(shim.getOrDefault(true, List.of()));
        ops.add(new Op.Unit(SERVICE, Op.Unit.Action.RELOAD));
        if (needsDrain(seen) && sent.hasFormat4()) { // only now: a package's containerd may not read that format
            ops.addAll(inFormat4(seen, fleet));
        }
        if (seen.unit(SERVICE).isActive()) {
            ops.addAll(NeededOps.unmasked(seen, SERVICE));
            ops.add(new Op.Unit(SERVICE, Op.Unit.Action.RESTART));
        }
        return ops;
    }

    /** {@link ContainerdSet} comes before a drain, when the node's containerd does not read that format yet. */
    private static List<Op> inFormat4(Seen seen, Fleet fleet) {
        var now = new TomlText(LoginFiles.without(seen.text(ContainerdConfig.PATH)));
        var wanted = ContainerdFile.wanted(now.text(), seen, fleet, true).orElse(now);
        if (ContainerdConfig.driver(now.text()).isEmpty() || wanted.saysTheSameAs(now)) {
            return List.of();
        }
        var access = RuntimeAccess.of(fleet.cluster());
        return Lists.concat(
                access.configuration(seen, wanted.text()),
                List.of(ContainerdRestarted.restart(access.foretold(wanted.text()))));
    }

    private static boolean writesShim(Op op) {
        return op instanceof Op.WriteFile file && file.path().contains("-shim-");
    }

    private static List<Op> packages(Seen seen) {
        var distribution = Distribution.of(seen);
        var missing = (distribution.isRedHat() && seen.get(SELINUX).exists()
                        ? Stream.of(AUTHORITIES, POLICY)
                        : Stream.of(AUTHORITIES))
                .filter(name -> !distribution.has(seen, name))
                .toList();
        return missing.isEmpty() ? List.of() : List.of(distribution.install(missing));
    }

    private static List<Op> unitFiles(Seen seen, SentPrograms sent) {
        return Lists.concat(
                NeededOps.text(seen, ContainerdNeed.UNIT, UNIT_TEXT),
                NeededOps.text(seen, DROP_IN, DigestDropIn.dropIn(digest(sent))));
    }

    private static String digest(SentPrograms sent) {
        return new Service(SERVICE, Map.of(ContainerdNeed.UNIT, UNIT_TEXT), List.of(), List.of(sent.text())).digest();
    }
}
