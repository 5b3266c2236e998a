package io.kha.internal.recipe;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.Version;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.etcd.FullEtcd;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.step.Agenda;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.InRestore;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Recipe;
import io.kha.transport.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets hosts join before maintenance, as far as kubeadm's version skew allows, and postpones restarts for which etcd has no spare member. */
record RepairFirst(Draft plan, Fleet fleet) {
    private static final Pattern HOST_PATH = Pattern.compile("(?:\\bpath: \"?|--audit-policy-file=)(/[^\\s\"]+)");

    static List<Diagnostic> review(Draft plan) {
        // A restore stops the API anyway, and a rotation cannot leave a member out.
        if (!Trait.JUDGES_HOSTS.isIn(plan.recipe())
                || Trait.ENDS_RESTORE.isIn(plan.recipe())
                || Availability.apiservers(plan.fleet()).isEmpty()) {
            return List.of();
        }
        var it = new RepairFirst(plan, plan.fleet());
        var moves = it.controlPlaneBeforeDrains();
        plan.requests().moved().addAll(moves);
        it.joinBeforeDrains(new Agenda(List.of(), moves).ordered(plan.recipe()));
        Availability.of(plan).stream()
                .filter(disruption -> disruption.outage() == Outage.ETCD_RESTART)
                .forEach(it::spareQuorum);
        return Stream.of(it.olderThanStored(), it.openGate(), it.formerFile())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Postpones the restarts that would wait for an etcd member which only a later step starts, promotes or removes. */
    static List<Diagnostic> membersBeforeRestarts(Draft plan) {
        if (Trait.ENDS_RESTORE.isIn(plan.recipe())) {
            return List.of();
        }
        var fleet = plan.fleet().advisory();
        var again = Remedies.of("then apply ", Remedy.NEW_PLAN);
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            var member = EtcdMember.of(host, fleet);
            var seen = fleet.seen(host);
            if (repairsAfterRuntime(plan, host)
                    && Known.orElse(() -> seen.file(Notes.ETCD_FORMED).exists() && !member.healthy(seen), false)) {
                var what = "the container runtime cannot restart while the etcd member on " + host + " is down";
                plan.postpone(StepId.RUNTIME_ACCESS_CHANGED.id(), what, again);
            }
            // A full etcd may need its new quota before any host can join.
            if (StepId.STACKED_FLAGS.isAmong(plan.steps())
                    && Trait.CHANGES_MEMBERS.isAmong(plan.steps())
                    && Known.orElse(
                            () -> !member.membership(seen).learners().isEmpty() && !FullEtcd.isFull(fleet), false)) {
                plan.postpone(StepId.STACKED_FLAGS.id(), "no member can restart while etcd has a learner", again);
            }
        }
        return List.of();
    }

    /** Whether a step that starts the cluster changes this host after a restart of a runtime has waited for etcd. */
    private static boolean repairsAfterRuntime(Draft plan, Host host) {
        Predicate<Op> awaitsEtcd =
                op -> Awaiting.of(op).programs(plan.fleet().cluster()).contains("etcd");
        return plan.steps().stream()
                .dropWhile(step -> !StepId.RUNTIME_ACCESS_CHANGED.is(step)
                        || plan.ops().apply(step).stream().noneMatch(awaitsEtcd))
                .filter(step -> step.host().equals(host.name()))
                .filter(step -> Declaration.of(step.id()).restore() == InRestore.NEEDED)
                .anyMatch(step -> plan.ops().apply(step).stream().anyMatch(Op::changes));
    }

    /** While settings are postponed, a master joins with the former ones, but gets only the definition's files. */
    private Optional<Diagnostic> formerFile() {
        if (!fleet.postpones(StepId.SETTINGS_CONTROL_PLANE.id())
                || plan.steps().stream()
                        .noneMatch(step -> Trait.JOINS.isOf(step.id()) && !StepId.KUBEADM_JOIN.is(step))) {
            return Optional.empty();
        }
        var defined = ControlPlaneFiles.all(fleet.cluster()).keySet();
        return Apiservers.existing(fleet).stream()
                .flatMap(master -> Pending.MANIFESTS.stream()
                        .map(file -> fleet.seen(master).text(file.path())))
                .flatMap(manifest -> Matches.of(HOST_PATH, manifest))
                .filter(path ->
                        ControlPlaneFiles.isOne(path) && defined.stream().noneMatch(file -> file.startsWith(path)))
                .findFirst()
                .map(
                        path -> Diagnostic.error(
                                "kubeadm",
                                "a new master would lack " + path
                                        + ", which the control plane reads until the postponed settings are applied",
                                "add the master first, and change the control plane's files and audit policy in a later apply"));
    }

    /** A postponed step does not run its gates, and no other node may be drained before they have passed. */
    private Optional<Diagnostic> openGate() {
        return Drains.ALL.stream()
                .filter(drain -> fleet.postpones(drain.id()))
                .flatMap(drain -> fleet.answering(fleet.cluster().hosts()).stream()
                        .filter(host ->
                                !drain.openGates(fleet.seen(host), fleet).isEmpty()))
                .findFirst()
                .filter(_ -> plan.steps().stream()
                        .anyMatch(
                                step -> !HostScript.subjects("drain", plan.ops().apply(step))
                                        .isEmpty()))
                .map(
                        host -> Diagnostic.error(
                                host.name(),
                                "the afterReturn gates have not passed for this node, and the plan would drain another node without waiting for them",
                                "first bring back the hosts that are absent or out for repair, so that an apply can finish this node's maintenance and run its gates"));
    }

    /** A host joins after the control plane has its version and encryption keys, so these go ahead of drains for policies and runtimes. */
    private List<Agenda.Move> controlPlaneBeforeDrains() {
        var preparing = ids(plan.recipe(), Trait.PREPARES_JOINS::isOf);
        var planned = Lists.grouped(plan.steps(), PlannedStep::id);
        var passed = plannedBefore(preparing, plan.recipe()).stream()
                .dropWhile(id -> !Trait.YIELDS_TO_JOINS.isOf(id) || Trait.REPAIRS.isOf(id))
                .toList();
        if (!Trait.JOINS.isAmong(plan.steps())
                || passed.isEmpty()
                || !passed.stream().allMatch(id -> yieldsToJoins(id, passed))
                || preparing.stream().filter(planned::containsKey).allMatch(id -> yieldsToJoins(id, passed))) {
            return List.of();
        }
        var masters = fleet.cluster().masters().stream().map(Host::name).toList();
        var ofMasters = passed.stream()
                .filter(id -> planned.getOrDefault(id, List.of()).stream().anyMatch(it -> masters.contains(it.host())))
                .toList();
        var moves = new ArrayList<>(List.of(Agenda.Move.of(preparing, passed.getFirst())));
        // kubeadm's upgrade needs the master's runtime, and would give its kubelet a stored policy without a drain.
        if (StepId.UPGRADE_CONTROL_PLANE.isAmong(plan.steps())
                || ofMasters.stream().anyMatch(Trait.REPLACES_RUNTIME::isOf)) {
            ofMasters.forEach(id -> moves.add(Agenda.Move.ofMasters(id, preparing.getFirst())));
        }
        return List.copyOf(moves);
    }

    /** The steps of a kind, with users' steps between them. */
    private static List<String> ids(Recipe recipe, Predicate<String> kind) {
        var ids = new ArrayDeque<>(recipe.placements().stream()
                .map(it -> it.step().id())
                .dropWhile(kind.negate())
                .toList());
        while (!ids.isEmpty() && !kind.test(ids.getLast())) {
            ids.removeLast();
        }
        return List.copyOf(ids);
    }

    private List<String> plannedBefore(List<String> steps, Recipe recipe) {
        var planned = plan.steps().stream().map(PlannedStep::id).collect(Collectors.toSet());
        return recipe.placements().stream()
                .map(it -> it.step().id())
                .takeWhile(id -> !steps.isEmpty() && !steps.contains(id))
                .filter(planned::contains)
                .toList();
    }

    /** Restarts without a drain yield only if they wait behind the drains for a kubelet's policy. */
    private static boolean yieldsToJoins(String step, List<String> earlier) {
        return Trait.YIELDS_TO_JOINS.isOf(step)
                || (earlier.contains(Drains.KUBELET_STATE.id())
                        && (Trait.SETS_KUBELET.isOf(step) || Trait.RENEWS.isOf(step)));
    }

    private void joinBeforeDrains(Recipe recipe) {
        var joining = ids(recipe, id -> Trait.ADDS_MASTERS.isOf(id) || Trait.JOINS.isOf(id));
        var planned = plan.steps().stream().map(PlannedStep::id).distinct().toList();
        var ahead = plannedBefore(joining, recipe);
        int at = ahead.size();
        while (at > 0 && yieldsToJoins(ahead.get(at - 1), ahead.subList(0, at))) {
            at--;
        }
        if (at < ahead.size()
                && planned.stream().skip(planned.indexOf(ahead.get(at))).anyMatch(Trait.JOINS::isOf)) {
            plan.requests().moved().add(Agenda.Move.of(joining, ahead.get(at)));
        }
    }

    private void spareQuorum(Availability.Disruption restart) {
        var members = fleet.cluster().etcdMembers();
        var away = Repairs.away(members, fleet);
        boolean betterLater = restart.alive() < restart.voters() || (restart.voters() == 2 && members.size() > 2);
        boolean needsAll = restart.stopsApi() || !Trait.NEEDS_ONLY_QUORUM.isOf(restart.step());
        if (!away.isEmpty() && needsAll) {
            plan.postpone(
                    restart.step(),
                    "a restart of an etcd member needs all other members, but " + Repairs.absence(away, fleet),
                    Repairs.wayBack(away, fleet));
        } else if (restart.stopsApi() && betterLater) {
            if (restart.step().equals(StepId.UPGRADE_CONTROL_PLANE.id())
                    && StepId.KUBEADM_JOIN_STACKED.isAmong(plan.steps())) {
                joinBeforeUpgrade();
            } else if (Trait.CHANGES_MEMBERS.isAmong(plan.steps())) {
                plan.postpone(
                        restart.step(),
                        "a restart of an etcd member would stop the API until this plan has changed the members of etcd, so the restart is left to the next plan",
                        Remedies.of("then apply ", Remedy.NEW_PLAN));
            }
        }
    }

    /** A master joins with the version in kubeadm's ConfigMap. If the definition can have neither that one nor go back, the plan tells of the outage. */
    private void joinBeforeUpgrade() {
        var upgrade = StepId.UPGRADE_CONTROL_PLANE.id();
        storedVersion().ifPresent(stored -> {
            if (stored.equals(fleet.cluster().kubernetes())) {
                plan.requests().moved().add(Agenda.Move.of(ids(plan.recipe(), Trait.ADDS_MASTERS::isOf), upgrade));
            } else if (!Pending.hasBegun(fleet) && VersionSkew.running(fleet).equals(Optional.of(stored))) {
                plan.postpone(
                        upgrade,
                        Diagnostics.of("the upgrade would stop the API while etcd has only two members")
                                .withDetail(
                                        ". ", "Until the upgrade, a master can join only with Kubernetes " + stored),
                        Remedies.of(
                                Remedy.SET_VERSION.of(stored).and(Remedy.APPLY).as("apply the definition with "),
                                Remedy.SET_VERSION.mention(stored),
                                " first, and upgrade afterwards"));
            }
        });
    }

    /** Only the ConfigMap tells of an upgrade if the one upgraded master is dead. */
    private Optional<Diagnostic> olderThanStored() {
        return Trait.JOINS.isAmong(plan.steps())
                        && !Pending.upgradableMasters(fleet.cluster()).isEmpty()
                ? storedVersion()
                        .filter(stored ->
                                stored.minor() > fleet.cluster().kubernetes().minor())
                        .map(stored -> Reported.error(
                                fleet,
                                "kubernetes",
                                "an upgrade to " + stored + " has begun, so no host can join with "
                                        + fleet.cluster().kubernetes(),
                                Remedies.of("finish the upgrade with ", Remedy.SET_VERSION.of(stored))
                                        .and("; it can only be rolled back with ", Remedy.RESTORE.mention())))
                : Optional.empty();
    }

    private Optional<Version> storedVersion() {
        boolean asked = fleet.answers(Fleet.API)
                && plan.recipe().placements().stream()
                        .anyMatch(it -> it.where().apply(fleet.cluster()).contains(Fleet.API));
        return Known.asked(() -> asked ? ApiLists.clusterConfiguration(fleet) : "")
                .flatMap(text -> YamlTrees.ifReadable(text).stream().findFirst())
                .flatMap(config -> KubeletSkew.version(asText(config.path("kubernetesVersion"))));
    }
}
