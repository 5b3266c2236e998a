package io.kha.internal.recipe.restore;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.backup.SavedHistory;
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
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Area;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.Deferred;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.InRestore;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepSeries;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Op;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Leaves pending edits out of a restore, as the steps declare by {@link InRestore}, and says what remains for the next apply. Edits depend
 * on each other, so all are left or none. An ordinary plan that finishes a failed restore leaves none: an edit may be what it lacked. No
 * plan that finishes a restore takes the add-ons, so that a broken one cannot keep it from ending.
 */
public record LeftWork(Restore restore, Draft plan, Fleet fleet) {
    private static final String PLACE = "restore";

    private static final String ISSUER = "kubeadm\\.extraArgs(\\.apiserver(\\." + AccountIssuers.FLAG + ".*)?)?";

    /** An item of a list that serves only workloads or people. */
    private static final Pattern EXTRA = Pattern.compile(
            "(?:pools\\.[^.]+\\.)?(?:system\\.|kubeadm\\.)?((?:packages|services|modules|sysctl|kubectlUsers)\\..+?)(?:\\.service)?");

    /** The settings that may depend on such an item, as a default runtime does on its package. */
    private static final String USES_EXTRAS = "images|(pools\\.[^.]+\\.|kubeadm\\.(extraArgs\\.)?)?"
            + "(kubelet(Args)?|system\\.(containerd|files|proxy))";

    public static List<Diagnostic> review(Draft plan) {
        return Restore.by(plan.recipe())
                .map(restore -> new LeftWork(restore, plan, plan.fleet()).leave())
                .orElse(List.of());
    }

    /** Whether a restore that is being applied takes all edits, and has no warning of work that it leaves. */
    public static boolean isNone(Plan plan, Fleet fleet) {
        return !fleet.leavesEdits(Fleet.API)
                && plan.problems().stream()
                        .noneMatch(it -> it.where().equals(PLACE) && it.code().equals(ErrorCode.UNFINISHED_WORK));
    }

    /** The words before a plan's list of pending edits. */
    public String ofEdits(boolean refused) {
        if (!restore.swaps() && restore.backup().isEmpty() && restore.kind() == Restore.Kind.RESTORE) {
            return "this plan includes pending edits; to finish without them, restore the same backup again: ";
        }
        if (refused) {
            return "if one of these pending edits is the cause, revert it until the restore has ended: ";
        }
        return fleet.leavesEdits(Fleet.API)
                ? "these pending edits wait for the next apply, except for any part that this plan's work shows: "
                : "the restore applies these pending edits, except for maintenance and what a warning names: ";
    }

    private List<Diagnostic> leave() {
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
        boolean mayLeave = restore.swaps() || (restore.backup().isPresent() && !edits.isEmpty());
        // kubeadm stores etcd's flags with the other settings.
        boolean settings = mayLeave
                && (changes(edits, "etcd|hardening|kubeadm")
                        || Known.asked(() -> nodes.stream().anyMatch(this::isEdited))
                                .orElse(false));
        // A saved plan that took the edits still does when it is resumed, though the hosts that it set up are not new.
        boolean taken = fleet.isApplying() && !fleet.leavesEdits(Fleet.API);
        boolean leaves = mayLeave
                && !taken
                && (settings || !edits.isEmpty())
                && Known.asked(() -> !needsEdits(kept, edits, settings)).orElse(false);
        var unchanged = new HashSet<Host>();
        if (leaves) {
            unchanged.add(Fleet.API);
            kept.stream()
                    .filter(seen -> Known.orElse(() -> startsAsItIs(seen), false))
                    .forEach(seen -> unchanged.add(seen.host()));
            unchanged.forEach(host -> plan.requests().left().add(new Deferred.Edits(host.name())));
            if (!changes(edits, USES_EXTRAS) && !drops(edits, "(pools\\.[^.]+\\.)?system")) {
                leaveExtras(edits, unchanged);
            }
        }
        var running = Lists.with(kept.stream().map(Seen::host).toList(), Fleet.API);
        return warning(leaveSteps(unchanged, Set.copyOf(running), mayLeave, leaves && settings), leaves);
    }

    private static boolean changes(List<Highlight> edits, String keys) {
        return edits.stream().anyMatch(edit -> edit.subject().matches("(" + keys + ")(\\..*)?"));
    }

    private static boolean drops(List<Highlight> edits, String keys) {
        return changes(edits.stream().filter(edit -> edit.after().isEmpty()).toList(), keys);
    }

    /** Returns the words for the work that is known to be due. */
    private Set<String> leaveSteps(Set<Host> unchanged, Set<Host> running, boolean mayLeave, boolean settings) {
        var cluster = fleet.cluster();
        boolean leaves = !unchanged.isEmpty();
        var work = new LinkedHashSet<String>();
        boolean afterAddons = false;
        boolean afterLeft = false;
        boolean needsAddons = false; // the waits for nodes, if their network is an add-on
        for (var placement : StepSeries.expanded(plan.recipe(), cluster).placements()) {
            var step = placement.step();
            var declared = Declaration.of(step.id());
            var taken = declared.restore();
            boolean addon = declared.area() == Area.ADDON || declared.area() == Area.ADDONS;
            boolean custom = StepId.behind(step.id()).isEmpty(); // it may build on any earlier step
            afterAddons |= addon;
            if (step instanceof StepSeries) {
                needsAddons = step.id().equals(StepId.ADDONS_BEFORE_NODES.id())
                        && !AllAddons.beforeNodes(cluster).isEmpty();
            }
            boolean asked = taken == InRestore.LEFT && mayLeave;
            boolean nowhere = asked
                    || (taken == InRestore.UNLESS_EDITED && settings)
                    || (leaves && (addon || (custom && afterAddons)))
                    || (!restore.swaps() && (addon || needsAddons));
            for (var host : placement.where().apply(cluster)) {
                var here = Deferred.on(step.id(), host);
                if (nowhere || (unchanged.contains(host) && (custom ? afterLeft : taken == InRestore.ON_NEW_HOSTS))) {
                    plan.requests().left().add(here);
                }
                boolean left = fleet.postpones(here);
                if ((left || asked) && (custom || (running.contains(host) && isDue(step, host)))) {
                    work.add(Area.words(step.id(), step.title()));
                }
                afterLeft |= left || !work.isEmpty();
            }
        }
        return work;
    }

    /** Hosts that are set up go without the items that no host has had yet, unless a custom step there may need them. */
    private void leaveExtras(List<Highlight> edits, Set<Host> unchanged) {
        var hosts = new HashSet<>(fleet.cluster().hosts());
        hosts.removeAll(unchanged);
        plan.recipe().placements().stream()
                .filter(it -> StepId.behind(it.step().id()).isEmpty())
                .forEach(it -> it.where().apply(fleet.cluster()).forEach(hosts::remove));
        for (var edit : edits) {
            var item = EXTRA.matcher(edit.subject().replaceFirst("(debian|rhel)Packages", "packages"));
            if (edit.before().isEmpty() && item.matches()) {
                hosts.forEach(host -> plan.requests().left().add(new Deferred.Item(item.group(1), host.name())));
            }
        }
    }

    private List<Diagnostic> warning(Set<String> work, boolean leaves) {
        boolean addons =
                (leaves || !restore.swaps()) && !AllAddons.of(fleet.cluster()).isEmpty();
        var start = addons ? "the restore leaves the add-ons as they are, and" : "the restore";
        var what = work.isEmpty()
                ? Diagnostics.of(start + " may leave work for the next apply")
                : Diagnostics.of(start + " leaves work for the next apply").withDetail(": ", String.join(", ", work));
        var remedy = Remedies.of("afterwards apply ", Remedy.NEW_PLAN)
                .and(leaves ? ", also if the restore fails for lack of a pending edit" : "");
        return leaves || addons || !work.isEmpty() ? List.of(Reported.warning(fleet, PLACE, what, remedy)) : List.of();
    }

    /** Asks about the cluster as it runs now: later in the plan, hosts are stopped and the API's objects are unknown. */
    private boolean isDue(Step step, Host host) {
        return switch (Known.orElse(() -> step.decide(fleet.seen(host), fleet), Decision.satisfied())) {
            case Decision.Change change -> change.ops().stream().anyMatch(Op::changes);
            case Decision.Blocked _ -> !host.equals(Fleet.API);
            case Decision.Satisfied _ -> false;
        };
    }

    private Set<String> hostsOf(Predicate<PlannedStep> steps) {
        return plan.steps().stream().filter(steps).map(PlannedStep::host).collect(Collectors.toSet());
    }

    /** A runtime or an etcd that does not run may need the definition's settings, and so does another etcd binary or a new container. */
    private boolean startsAsItIs(Seen seen) {
        var cluster = fleet.cluster();
        return (!Roles.isNode(seen)
                        || seen.unit(Runtimes.unit(cluster.runtime())).isActive())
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
    private boolean needsEdits(List<Seen> kept, List<Highlight> edits, boolean settings) {
        var cluster = fleet.cluster();
        var masters = kept.stream().filter(Roles::isMaster).toList();
        boolean joins = masters.size() < cluster.masters().size();
        boolean units = cluster.binaries().isPresent();
        boolean moves = changes(edits, "endpoint|etcd\\.(?!extraArgs)\\w+")
                || kept.stream().filter(Roles::isNode).anyMatch(node -> hasEdit(node, InRestore.NEEDED))
                || (units && !kept.stream().map(Seen::host).toList().containsAll(cluster.etcdMembers()));
        // A master joins with the restored flags, which may lack encryption. A user's own file may have got the
        // backup's key.
        boolean mayLack = joins
                && restore.backup().filter(it -> it.contents().isEncrypted()).isEmpty();
        boolean encrypts = masters.stream()
                .flatMap(master -> new RunningSettings(master, cluster).encryptionFile().stream())
                .anyMatch(file -> mayLack || !file.equals(EncryptionConfig.PATH));
        // New hosts need the files and images that the restored settings name.
        var since = Lists.concat(edits, restore.history().orElse(History.NONE).pendingEdits(fleet));
        boolean lacks = joins
                && (restore.backup().isEmpty()
                        || (!units && (drops(since, "system\\.files") || usesUnsavedFile(masters))));
        boolean pulls = kept.size() < fleet.answering(cluster.hosts()).size()
                && changes(since, "images\\.repository|network")
                && drops(since, "images\\.(login|mirror|archives)|system\\.proxy");
        boolean grows = !cluster.etcd().isStacked() && changes(edits, "etcd\\.extraArgs\\.quota-backend-bytes");
        // Patches give a new master the definition's issuers. The other masters have to accept them, and with one of
        // them also in the restored kubeadm-config, its API server may not start.
        boolean reissues = joins
                && AccountIssuers.of(cluster).size() > 1
                && (edits.stream().anyMatch(edit -> edit.subject().matches(ISSUER))
                        || restore.backup()
                                .filter(it -> SavedHistory.hasSettings(it.contents(), ISSUER, fleet))
                                .isEmpty());
        return masters.isEmpty() || moves || reissues || grows || pulls || ((settings || units) && (encrypts || lacks));
    }

    /** These files are named after their content, so a backup that was made after an edit lacks the former ones. */
    private boolean usesUnsavedFile(List<Seen> masters) {
        var defined = ControlPlaneFiles.all(fleet.cluster());
        return masters.stream()
                .flatMap(master -> Stream.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")
                        .map(program -> StaticPod.of(master, program)))
                .flatMap(pod -> pod.flags().values().stream().map(pod::onHost))
                .filter(path -> ControlPlaneFiles.isOne(path) && !defined.containsKey(path))
                .anyMatch(path -> !restore.contents().keys().containsKey(path));
    }
}
