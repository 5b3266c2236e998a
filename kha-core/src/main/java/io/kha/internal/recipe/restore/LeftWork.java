package io.kha.internal.recipe.restore;

import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.settings.SettingsStep;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.recipe.upgrade.PoliciesKept;
import io.kha.internal.remedy.Help;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Statement;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Agenda;
import io.kha.internal.step.Area;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.InRestore;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepSeries;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Leaves pending edits out of a restore, as the steps declare by {@link InRestore}, and says what remains for the next apply. Edits depend
 * on each other, so all are left or none. A plan that finishes a failed restore leaves none: an edit may be what it lacked.
 */
public record LeftWork(Restore restore, Draft plan, Fleet fleet) {
    public static List<Problem> review(Draft plan) {
        return Restore.by(plan.recipe())
                .filter(Restore::swaps)
                .map(restore -> new LeftWork(restore, plan, plan.fleet()).leave())
                .orElse(List.of());
    }

    private List<Problem> leave() {
        var cluster = fleet.cluster();
        var wiped = hostsOf(StepId.RESTORE_REBUILT::is);
        var kept = fleet.answering(cluster.hosts()).stream()
                .filter(host -> !wiped.contains(host.name()))
                .map(fleet::seen)
                .filter(seen -> Known.orElse(
                        () -> Roles.isNode(seen) || seen.file(Notes.ETCD_FORMED).exists(), false))
                .toList();
        var nodes = kept.stream().filter(Roles::isNode).toList();
        var edits = History.of(fleet).pendingEdits(fleet);
        Predicate<String> edited =
                key -> edits.stream().anyMatch(edit -> edit.subject().matches(key + "(\\..*)?"));
        // kubeadm stores etcd's flags with the other settings.
        boolean settings = edited.test("(etcd|hardening|kubeadm)")
                || Known.asked(() -> nodes.stream().anyMatch(this::isEdited)).orElse(false);
        boolean leaves = (settings || !edits.isEmpty())
                && Known.asked(() -> !needsEdits(kept, edited, settings)).orElse(false);
        var unchanged = kept.stream()
                .filter(seen -> leaves && Known.orElse(() -> startsAsItIs(seen), false))
                .map(Seen::host)
                .collect(Collectors.toSet());
        unchanged.forEach(host -> plan.requests().left().add(Agenda.unchanged(host)));
        var work = new LinkedHashSet<String>();
        boolean afterAddons = false;
        for (var placement : StepSeries.expanded(plan.recipe(), cluster).placements()) {
            var step = placement.step();
            var declared = Declaration.of(step.id());
            var taken = declared.restore();
            boolean addon = declared.area() == Area.ADDON || declared.area() == Area.ADDONS;
            boolean custom = StepId.behind(step.id()).isEmpty(); // it may build on any earlier step
            afterAddons |= addon;
            for (var host : placement.where().apply(cluster)) {
                var here = Agenda.on(step.id(), host);
                boolean stays = unchanged.contains(host) || host.equals(Fleet.API) || addon;
                boolean unneeded = custom
                        ? afterAddons || (stays && !work.isEmpty())
                        : (taken == InRestore.ON_NEW_HOSTS && stays) || (taken == InRestore.UNLESS_EDITED && settings);
                if (taken == InRestore.LEFT || (leaves && unneeded)) {
                    plan.requests().left().add(here);
                }
                if (PlannedFleet.postpones(fleet, here)
                        || (taken == InRestore.LEFT && !wiped.contains(host.name()) && isDue(step, host))) {
                    work.add(Area.words(step.id(), step.title()));
                }
            }
        }
        return work.isEmpty()
                ? List.of()
                : List.of(Reported.warning(
                        fleet,
                        "restore",
                        Statement.of("the restore leaves work for the next apply")
                                .detail(": ", String.join(", ", work)),
                        Help.of("afterwards apply ", Remedy.NEW_PLAN)));
    }

    /** Asks about the host as it runs now, since a step may see no work once the restore has stopped it. */
    private boolean isDue(Step step, Host host) {
        return fleet.answers(host)
                && Known.orElse(() -> step.decide(fleet.seen(host), fleet) instanceof Decision.Change, false);
    }

    private Set<String> hostsOf(Predicate<PlannedStep> steps) {
        return plan.steps().stream().filter(steps).map(PlannedStep::host).collect(Collectors.toSet());
    }

    /** A runtime or an etcd that does not run may need the definition's settings, and so does another etcd binary or a new container. */
    private boolean startsAsItIs(Seen seen) {
        var cluster = fleet.cluster();
        return (!Roles.isNode(seen) || seen.unit(cluster.runtime().unit()).isActive())
                && (cluster.etcd().isStacked()
                        || !cluster.etcdMembers().contains(seen.host())
                        || (seen.unit(EtcdUnit.NAME).isActive() && !EtcdProgram.installsEtcd(seen, fleet)));
    }

    /** Settings depend on each other, so one pending edit leaves all of them to the next apply. */
    private boolean isEdited(Seen node) {
        var cluster = fleet.cluster();
        boolean master = cluster.masters().contains(node.host());
        return (master && (EncryptionFile.isOutdated(fleet) || StepId.SETTINGS_RECOVERED.isAmong(plan.steps())))
                || (KubeletServing.isAdded(cluster) && ServingCertificate.isUnused(node.host(), fleet))
                || hasEdit(node, InRestore.UNLESS_EDITED);
    }

    private boolean hasEdit(Seen node, InRestore taken) {
        return plan.recipe().placements().stream()
                .anyMatch(it -> (it.step() instanceof PoliciesKept kept ? kept.setting() : it.step())
                                instanceof SettingsStep step
                        && Declaration.of(step.id()).restore() == taken
                        && it.where().apply(fleet.cluster()).contains(node.host())
                        && step.isEdited(node, fleet));
    }

    /** Whether the cluster would not come back, or not read all its data, with the settings that it has. */
    private boolean needsEdits(List<Seen> kept, Predicate<String> edited, boolean settings) {
        var cluster = fleet.cluster();
        var masters = kept.stream().filter(Roles::isMaster).toList();
        boolean joins = masters.size() < cluster.masters().size();
        boolean units = cluster.binaries().isPresent();
        boolean moves = edited.test("(endpoint|etcd\\.(?!extraArgs)\\w+)")
                || kept.stream().filter(Roles::isNode).anyMatch(node -> hasEdit(node, InRestore.NEEDED))
                || (units && !kept.stream().map(Seen::host).toList().containsAll(cluster.etcdMembers()));
        // A master joins with the restored flags, which may lack encryption. A user's own file may have got the
        // backup's key.
        boolean encrypts = masters.stream()
                .flatMap(master -> new RunningSettings(master, cluster).encryptionFile().stream())
                .anyMatch(file -> joins || !file.equals(EncryptionConfig.PATH));
        // Only a backup brings the files that those flags name.
        boolean lacks = joins && restore.backup().isEmpty();
        return masters.isEmpty() || moves || ((settings || units) && (encrypts || lacks));
    }
}
