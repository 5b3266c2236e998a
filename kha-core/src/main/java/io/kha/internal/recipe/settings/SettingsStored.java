package io.kha.internal.recipe.settings;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.InForce;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.StackedFlags;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.kubeadm.InitDocument;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.KubeadmValidity;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes on settings that came into the definition after the nodes had them, without a restart. Joins and upgrades go by
 * kubeadm's ConfigMaps, so this step adds them there. {@link #notes} then tells the other steps that they are in force. The validity
 * of certificates is stored too, and takes effect when kubeadm next issues them.
 */
public final class SettingsStored extends FixedReadsStep implements MaintenanceStep {
    private static final Read.File FLAG_NAMES = Read.text(Notes.SETTINGS + "kubelet-flag-names");

    public SettingsStored() {
        super(
                StepId.SETTINGS_STORED,
                "kubeadm's ConfigMaps have the settings that need no restart",
                scope -> configMaps(scope.cluster()));
    }

    public static boolean applies(Cluster cluster) {
        return !configMaps(cluster).isEmpty();
    }

    private static List<Read<?>> configMaps(Cluster cluster) {
        var kubeadm = cluster.kubeadm();
        var plane = Release.of(cluster).setsValidity()
                || !kubeadm.certSans().isEmpty()
                || (cluster.etcd().isStacked() && !cluster.etcd().extraArgs().isEmpty())
                || ControlPlaneFiles.PROGRAMS.stream()
                        .anyMatch(it -> !kubeadm.extraArgs(it).isEmpty()
                                || !kubeadm.extraVolumes(it).isEmpty());
        return Lists.concat(
                plane ? List.of(ApiLists.KUBEADM_CONFIG) : List.of(),
                kubeadm.kubelet().isEmpty() ? List.of() : List.of(ofKubelets(cluster)));
    }

    private static Read.Api ofKubelets(Cluster cluster) {
        return ApiLists.configMap(Release.of(cluster).kubeletConfigMap());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        // Only a ConfigMap that changes binds a saved plan.
        var now = fleet.advisory();
        return now.answers(Fleet.API) && !ops(now, now).isEmpty()
                ? Decision.of("a ConfigMap lacks settings of the definition", ops(fleet, now))
                : Decision.satisfied();
    }

    /** The same plan may bring the API back; the next plan then compares. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }

    private static List<Op> ops(Fleet fleet, Fleet now) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        var masters = joined(cluster.masters(), now);
        if (masters.isEmpty()) {
            return ops;
        }
        var running = new InForce(cluster, masters);
        if (configMaps(cluster).contains(ApiLists.KUBEADM_CONFIG)) {
            patched(ApiLists.KUBEADM_CONFIG, "ClusterConfiguration", fleet, ops, stored -> {
                Stream.of(SettingGroup.APISERVER, SettingGroup.CONTROLLER_MANAGER, SettingGroup.SCHEDULER)
                        .filter(group -> isAtRest(group, masters))
                        .forEach(group -> running.addTo(stored, "kube-" + group));
                if (Release.of(cluster).setsValidity()
                        && !asText(stored.path("apiVersion")).matches(".*/v1beta[123]")
                        && KubeadmValidity.in(stored).toSeconds()
                                != cluster.pki().leafValidity().toSeconds()
                        && !hasOwnValidity(stored, now)) {
                    stored.put(KubeadmValidity.FIELD, KubeadmValidity.of(cluster));
                }
                // Later, etcd's flags have a step of their own.
                if (stored.at("/etcd/local").isObject()
                        && !masters.getFirst().get(Ownership.CLAIM).exists()) {
                    running.addTo(stored, "etcd");
                }
                var names = Lists.stream(stored.at("/apiServer/certSANs"))
                        .map(name -> InForce.plain(asText(name)))
                        .toList();
                cluster.kubeadm().certSans().stream()
                        .filter(name -> !names.contains(InForce.plain(name)))
                        .filter(name -> isAtRest(SettingGroup.CERTIFICATE_NAMES, masters) && running.hasName(name))
                        .forEach(name -> stored.withArray("/apiServer/certSANs").add(name));
            });
        }
        if (!cluster.kubeadm().kubelet().isEmpty()) {
            patched(
                    ofKubelets(cluster),
                    "kubelet",
                    fleet,
                    ops,
                    stored -> ProtectiveValues.kubelet(cluster).forEach((field, value) -> {
                        if (!running.isIn(stored, field) && allKubeletsHave(field, now)) {
                            stored.set(field, JsonTrees.JSON.valueToTree(value));
                        }
                    }));
        }
        return ops;
    }

    /** Whether kubeadm-config has a validity of certificates that somebody chose there, and that the definition does not replace. */
    public static boolean hasOwnValidity(JsonNode stored, Fleet fleet) {
        var pki = fleet.cluster().pki();
        return !pki.hasLeafValidity()
                && KubeadmValidity.chosen(stored)
                        .filter(time -> !time.equals(pki.leafValidity()))
                        .isPresent()
                && History.of(fleet).pendingEdits(fleet).stream()
                        .noneMatch(edit -> edit.subject().matches("pki(\\.\\w+Validity)?"));
    }

    private static void patched(Read.Api read, String key, Fleet fleet, List<Op> ops, Consumer<ObjectNode> change) {
        if (!(Documents.first(ApiLists.value(fleet, read, key)) instanceof ObjectNode before)) {
            return;
        }
        var document = before.deepCopy();
        change.accept(document);
        if (!document.equals(before)) {
            var patch = JsonTrees.JSON.createObjectNode();
            JsonNode after = Documents.object(fleet.seen(Fleet.API), read).deepCopy();
            Stream.of(patch, after).forEach(it -> it.withObject("/data").put(key, KubeadmSettings.text(document)));
            ops.add(new Op.Api(
                    "add settings of the definition to the ConfigMap " + ApiLists.name(after),
                    "PATCH",
                    read.path(),
                    "application/merge-patch+json",
                    Content.of(patch.toString()),
                    Map.of(read, new ApiAnswer(200, after.toString()))));
        }
    }

    private static List<Seen> joined(List<Host> hosts, Fleet now) {
        return now.answering(hosts).stream()
                .map(now::seen)
                .filter(seen -> seen.get(Roles.KUBELET).exists())
                .toList();
    }

    /** A change that was cut off leaves files that may never have run. */
    private static boolean isAtRest(SettingGroup group, List<Seen> nodes) {
        return nodes.stream()
                .noneMatch(node -> node.get(Unfinished.of(group).read()).exists());
    }

    /** A kubelet takes its fields from the ConfigMap, so no node may be ahead of that. */
    private static boolean allKubeletsHave(String field, Fleet now) {
        return now.cached(List.of(SettingsStored.class, field), () -> {
            var nodes = joined(Where.nodes(now.cluster()), now);
            var running = new InForce(now.cluster(), nodes);
            return isAtRest(SettingGroup.KUBELET, nodes)
                    && nodes.stream().allMatch(node -> running.isIn(kubeletDocument(node), field));
        });
    }

    /** An installer's kubelet may read another file, which the adoption copies to kubeadm's. */
    private static JsonNode kubeletDocument(Seen node) {
        return node.get(Ownership.CLAIM).exists()
                ? Documents.first(node.text(NodeFiles.KUBELET_PATH))
                : new NodeFiles(node).kubeletDocument();
    }

    /** The notes for each group of a node whose changes its files all have already. */
    static List<Op> notes(Seen seen, Fleet fleet) {
        var now = fleet.advisory();
        var node = now.seen(seen.host());
        var ops = new ArrayList<Op>();
        for (var group : SettingNotes.groups(seen.host(), fleet.cluster())) {
            var wanted = SettingNotes.wanted(group, seen.host(), fleet);
            var changed =
                    SettingLines.changed(SettingNotes.inForce(group, node, now).orElse(wanted), wanted);
            if (!changed.isEmpty() && hasAll(group, changed, seen.host(), fleet)) {
                if (group == SettingGroup.KUBELET_FLAGS) { // set-kubelet removes only the flags that are listed there
                    var names = seen.text(FLAG_NAMES.path()) + String.join("\n", changed) + "\n";
                    ops.addAll(NeededOps.text(seen, FLAG_NAMES.path(), names));
                }
                ops.addAll(SettingNotes.write(group, wanted, seen));
            }
        }
        if (hasUnnotedEtcdFlag(node, now)) {
            ops.addAll(StackedFlags.note(seen, now));
        }
        return ops;
    }

    /** Whether a node's files have the definition's value for each of these settings. */
    static boolean hasAll(SettingGroup group, List<String> names, Host host, Fleet fleet) {
        var now = fleet.advisory();
        var node = now.seen(host);
        return isAtRest(group, List.of(node))
                && names.stream().allMatch(name -> has(group, name, node, now))
                && now.answers(Fleet.API);
    }

    /** A flag that no master has noted would stay when the definition drops it. */
    private static boolean hasUnnotedEtcdFlag(Seen node, Fleet now) {
        var cluster = now.cluster();
        return cluster.etcd().isStacked()
                && cluster.masters().contains(node.host())
                && new InForce(cluster, List.of(node))
                        .settings("etcd").stream()
                                .anyMatch(flag -> !StackedFlags.named(now).contains(flag.substring(2)))
                && !InitDocument.text(now).isEmpty();
    }

    private static boolean has(SettingGroup group, String name, Seen node, Fleet now) {
        var running = new InForce(now.cluster(), List.of(node));
        return switch (group) {
            case APISERVER, CONTROLLER_MANAGER, SCHEDULER ->
                running.settings("kube-" + group).contains(name.replaceFirst("^volume ", StaticPod.VOLUME));
            case CERTIFICATE_NAMES -> running.hasName(name);
            case KUBELET -> allKubeletsHave(name.replaceFirst("/.*", ""), now);
            case KUBELET_FLAGS -> {
                var given = now.cluster().node(node.host()).kubeletArgs();
                var value = ProtectiveValues.kubeletArgs(now.cluster(), given).get(name.substring(2));
                yield value != null
                        && value.equals(
                                new NodeFiles(node).flagSettings().values().get(name));
            }
            default -> false;
        };
    }
}
