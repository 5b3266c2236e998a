package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.kubeadm.InitDocument;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Puts changed groups of settings in force on a node of kubeadm, and notes them there. */
public abstract class SettingsStep extends NamedStep implements MaintenanceStep {
    private static final Pattern DRIVER = Pattern.compile("(?m)^cgroupDriver: \"?(\\w+)");

    /** The definition's keys that go into kubeadm's ConfigMaps. */
    private static final String SHARED_KEYS = "(hardening|images\\.repository|kubeadm\\.(extraArgs\\.(?!kubelet)\\w+"
            + "|extraVolumes|certSans|kubelet|kubeProxy|auditPolicy))\\b.*";

    private final List<SettingGroup> groups;

    SettingsStep(StepId id, String title, SettingGroup... groups) {
        super(id, title);
        this.groups = List.of(groups);
    }

    /** The work for the groups that are due. After an interruption it is done again from the start. */
    abstract List<Op> work(List<SettingGroup> due, Seen seen, Fleet fleet);

    /** What has to hold first. */
    List<Op> before(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return List.of();
    }

    /** A change that the notes do not tell. */
    Optional<String> unnoted(SettingGroup group, Seen seen, Fleet fleet) {
        return Optional.empty();
    }

    Optional<Decision> refusal(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return Optional.empty();
    }

    /**
     * Has a master do its changes again, because a restore brings kubeadm's earlier ConfigMaps back.
     *
     * @param restored whether those have the definition's settings of a group. If the master has them too, nothing is written again
     */
    public static List<Op> again(Seen master, Fleet fleet, Predicate<SettingGroup> restored) {
        return Stream.of(SettingGroup.values())
                .filter(group -> group != SettingGroup.ENDPOINT
                        && group != SettingGroup.KUBELET_FLAGS
                        && SettingNotes.isNoted(group, master))
                .filter(group -> !restored.test(group)
                        || !SettingNotes.inForce(group, master, fleet)
                                .equals(Optional.of(SettingNotes.wanted(group, master.host(), fleet))))
                .map(group -> Unfinished.of(group).begin())
                .toList();
    }

    /** Has the first master ask kubeadm whether it knows the definition's fields of a kind of document. kubeadm would drop others. */
    static List<Op> checkFields(String kind, Map<String, Object> fields, Seen seen, Fleet fleet) {
        return fields.isEmpty() || !ControlPlane.existing(fleet).equals(Optional.of(seen.host()))
                ? List.of()
                : List.of(script("check-fields", seen, fleet.cluster())
                        .with(List.of(kind))
                        .attached(Duration.ofMinutes(2), Map.of()));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Roles.reads());
        reads.addAll(SettingNotes.reads(scope));
        groups.forEach(group -> reads.add(Unfinished.of(group).read()));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return decide(seen, fleet, Map.of(), ops -> ops);
    }

    /**
     * Decides with more than the notes tell.
     *
     * @param found groups that are due in any case, each with its reason
     * @param framed adds operations around the change
     */
    final Decision decide(Seen seen, Fleet fleet, Map<SettingGroup, String> found, UnaryOperator<List<Op>> framed) {
        if (!Roles.isNode(seen)) {
            return Decision.satisfied();
        }

        var reasons = new EnumMap<SettingGroup, String>(SettingGroup.class);
        for (var group : groups) {
            reason(group, seen, fleet, found).ifPresent(reason -> reasons.put(group, group + " (" + reason + ")"));
        }
        if (reasons.isEmpty()) {
            return groups.contains(SettingGroup.APISERVER) && hasUnseenEdit(fleet)
                    ? ControlPlane.needsAll(fleet, "a change of settings")
                    : Decision.satisfied();
        }
        var due = List.copyOf(reasons.keySet());
        var reason = "changes of " + String.join(", ", reasons.values());
        var lasting = due.stream()
                .flatMap(group -> FixedSettings.changed(group, seen, fleet))
                .distinct()
                .toList();
        if (!lasting.isEmpty()) {
            return Reported.refused(
                    fleet,
                    "kubeadm",
                    Diagnostics.of(
                                    "the definition changes a network, a domain or a name that cannot change in a running cluster")
                            .withDetail(": ", String.join(", ", lasting)),
                    Remedies.of("keep these flags and fields as they were"));
        }
        var now = fleet.advisory();
        if (Pending.upgrade(now) && !Pending.hasBegun(now)) { // once it has begun, a setting may be what lets it end
            var lost = due.contains(SettingGroup.KUBELET)
                    && now.seen(seen.host()).text(NodeFiles.KUBELET_PATH).trim().isEmpty();
            return Reported.refused(
                    fleet,
                    "kubernetes",
                    lost
                            ? "an upgrade cannot begin while " + seen.host().name() + " lacks " + NodeFiles.KUBELET_PATH
                            : "one apply cannot combine a new Kubernetes version with " + reason,
                    Remedies.of("apply the " + (lost ? "repair" : "settings") + " and the version one after the other")
                            .and(VersionSkew.running(now)
                                    .map(running -> Remedies.of(": first apply with ", Remedy.SET_VERSION.of(running)))
                                    .orElse(Remedies.NONE))
                            .orAfter(", ", lost ? "" : "or undo the settings and upgrade first"));
        }
        // A kubelet's flags are in none of the ConfigMaps that the masters share.
        if (!ControlPlane.allAnswer(fleet) && !due.equals(List.of(SettingGroup.KUBELET_FLAGS))) {
            return refusal(due, seen, fleet).orElseGet(() -> ControlPlane.needsAll(fleet, "a change of settings"));
        }
        return refusal(due, seen, fleet)
                .orElseGet(() -> Decision.change(
                        reason, Lists.concat(before(due, seen, fleet), framed.apply(ops(due, seen, fleet)))));
    }

    /** Earlier releases made no copies of the {@link InitDocument}, so an absent master may have the only one. */
    private static boolean hasUnseenEdit(Fleet fleet) {
        return !ControlPlane.allAnswer(fleet)
                && InitDocument.text(fleet.advisory()).isEmpty()
                && History.of(fleet).pendingEdits(fleet).stream()
                        .anyMatch(edit -> edit.subject().matches(SHARED_KEYS));
    }

    /** Whether a node has other settings than the definition, or may have after an interrupted change. */
    public final boolean isEdited(Seen seen, Fleet fleet) {
        return groups.stream()
                .anyMatch(group -> unnoted(group, seen, fleet).isPresent()
                        || SettingNotes.inForce(group, seen, fleet)
                                .map(was -> !SettingLines.changed(was, SettingNotes.wanted(group, seen.host(), fleet))
                                        .isEmpty())
                                .orElseGet(() ->
                                        seen.get(Unfinished.of(group).read()).exists()));
    }

    /** Why a group is due on a node; empty if it is not. */
    final Optional<String> reason(SettingGroup group, Seen seen, Fleet fleet, Map<SettingGroup, String> found) {
        var changed = SettingNotes.inForce(group, seen, fleet)
                .map(was ->
                        String.join(", ", SettingLines.changed(was, SettingNotes.wanted(group, seen.host(), fleet))))
                .filter(names -> !names.isEmpty())
                .or(() -> Optional.ofNullable(found.get(group)))
                .or(() -> unnoted(group, seen, fleet));
        return Unfinished.of(group).or(seen, changed);
    }

    private List<Op> ops(List<SettingGroup> due, Seen seen, Fleet fleet) {
        List<Op> ops = new ArrayList<>(work(due, seen, fleet));
        var works = !ops.isEmpty();
        for (var group : due) {
            // Without a founder, a first note would tell the other kubelets that they have missed a change.
            if (group != SettingGroup.KUBELET
                    || SettingNotes.inForce(group, seen, fleet).isPresent()) {
                ops.addAll(SettingNotes.write(group, SettingNotes.wanted(group, seen.host(), fleet), seen));
            }
        }
        var interrupted = due.stream()
                .anyMatch(group -> seen.get(Unfinished.of(group).read()).exists());
        for (var group : due) {
            ops = works || interrupted
                    ? Unfinished.of(group).around(fleet.advisory().seen(seen.host()), ops)
                    : ops;
        }
        return ops;
    }

    /** A script in which {@code phase} runs a phase of {@code kubeadm init} with the documents of a definition. */
    public static HostScript script(String name, Seen seen, Cluster cluster) {
        return script(name, seen, cluster, _ -> true);
    }

    /** The same with only those of kha's default flags that the apiserver runs with. */
    public static HostScript script(String name, Seen seen, Cluster cluster, Predicate<String> running) {
        var driver = Matches.of(DRIVER, seen.text("/var/lib/kubelet/config.yaml"))
                .findFirst()
                .orElse("");
        return HostScript.of(name)
                .restarting(seen.host(), cluster)
                .defining(
                        "documents",
                        List.of("printf", "%s", KubeadmDocuments.init(cluster, seen.host(), driver, running)));
    }
}
