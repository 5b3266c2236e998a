package io.kha.internal.recipe.restore;

import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.settings.SettingsStep;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.recipe.upgrade.PoliciesKept;
import io.kha.internal.remedy.Help;
import io.kha.internal.remedy.Remedy;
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
import java.util.stream.Stream;

/** Leaves pending edits out of a restore, as the steps declare by {@link InRestore}, and says what remains for the next apply. */
public record LeftWork(Restore restore, Draft plan, Fleet fleet) {
    public static List<Problem> review(Draft plan) {
        return Restore.by(plan.recipe())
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
        boolean edited = Known.asked(() -> nodes.stream().anyMatch(this::isEdited) && !needsSettings(nodes))
                .orElse(false);
        var unchanged = unchanged(kept);
        var addons = editedAddons();
        var work = new LinkedHashSet<String>();
        for (var placement : StepSeries.expanded(plan.recipe(), cluster).placements()) {
            var step = placement.step();
            var taken = Declaration.of(step.id()).restore();
            boolean everywhere = taken == InRestore.LEFT
                    || (taken == InRestore.UNLESS_EDITED && edited)
                    || addons.contains(step.id());
            for (var host : placement.where().apply(cluster)) {
                var here = Agenda.on(step.id(), host);
                if (everywhere || (taken == InRestore.ON_NEW_HOSTS && unchanged.contains(host))) {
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
                        "the restore leaves work for the next apply: " + String.join(", ", work),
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

    /** The hosts that start again as they were. A runtime or a unit with the definition's settings may need its packages and modules. */
    private Set<Host> unchanged(List<Seen> kept) {
        var runtimes = hostsOf(step -> Declaration.of(step.id()).area() == Area.RUNTIME);
        return kept.stream()
                .map(Seen::host)
                .filter(host -> fleet.cluster().binaries().isEmpty() && !runtimes.contains(host.name()))
                .collect(Collectors.toSet());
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
                .anyMatch(it ->
                        (it.step() instanceof PoliciesKept kept ? kept.setting() : it.step()) instanceof SettingsStep step
                                && Declaration.of(step.id()).restore() == taken
                                && it.where().apply(fleet.cluster()).contains(node.host())
                                && step.isEdited(node, fleet));
    }

    /**
     * Nodes can only move to the endpoint once the apiservers have its name. And a master joins with the backup's flags, so with those
     * from before encryption it could not read what the others write.
     */
    private boolean needsSettings(List<Seen> nodes) {
        var cluster = fleet.cluster();
        var masters = nodes.stream().filter(Roles::isMaster).toList();
        return nodes.stream().anyMatch(node -> hasEdit(node, InRestore.NEEDED))
                || (masters.size() < cluster.masters().size()
                        && masters.stream()
                                .flatMap(master -> new RunningSettings(master, cluster).encryptionFile().stream())
                                .anyMatch(file -> restore.backup().isEmpty()
                                        || !restore.contents().isEncryptedBy(file)));
    }

    /** The steps of the add-ons, if one was edited. Without an API only the history tells, and later add-ons may build on that one. */
    private List<String> editedAddons() {
        boolean edited = History.of(fleet).pendingEdits(fleet).stream()
                .anyMatch(edit -> edit.subject().startsWith("addons.install"));
        return Stream.of(StepId.values())
                .filter(step -> edited && step.declared().area() == Area.ADDON)
                .flatMap(step -> fleet.cluster().addons().all().stream().map(addon -> step.ofAddon(addon.name())))
                .toList();
    }
}
