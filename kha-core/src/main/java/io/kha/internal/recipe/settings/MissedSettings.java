package io.kha.internal.recipe.settings;

import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.kubeadm.KubeadmInit;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.render.Patches;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.FlagValues;
import io.kha.step.Seen;
import java.util.stream.Stream;

/**
 * What an interrupted change has not brought to the nodes, read from their own files. kubeadm's ConfigMaps cannot show it: they get the new
 * settings with the first master. Only for clusters that lost that master before they had copies of its configuration.
 */
record MissedSettings(SettingGroup group, Fleet fleet) {
    private static final String ENDPOINT = "controlPlaneEndpoint=";

    /** Whether all masters that have not begun the change lack a flag or field. On only some of them, it is a manual edit. */
    boolean contains(String line) {
        var now = fleet.advisory();
        // If the last master was stopped in its own turn, only the workers show it.
        var nodes = group == SettingGroup.KUBELET && masters().allMatch(it -> hasBegun(it) && !notes(it, line))
                ? now.answering(now.cluster().workers()).stream().map(now::seen).filter(Roles::isNode)
                : masters();
        var waiting =
                nodes.filter(node -> !hasBegun(node) && !notes(node, line)).toList();
        long lacking = waiting.stream().filter(node -> lacks(node, line)).count();
        // No apiserver can do without the encryption keys.
        return lacking > 0 && (lacking == waiting.size() || line.endsWith(EncryptionConfig.PATH));
    }

    private boolean notes(Seen node, String line) {
        return node.text(SettingNotes.path(group)).lines().anyMatch(line::equals);
    }

    private boolean lacks(Seen node, String line) {
        var cluster = fleet.cluster();
        if (group == SettingGroup.KUBELET) {
            return !line.startsWith("certificatesDir=")
                    && SettingLines.in(node.text(NodeFiles.KUBELET_PATH), cluster)
                            .filter(file -> !file.lines(group).contains(line))
                            .isPresent();
        }
        var name = SettingLines.name(line);
        if (!name.startsWith("--")
                || String.join("", Patches.texts(cluster, "kube-" + group)).contains(name)) {
            return false;
        }
        var pod = StaticPod.of(node, "kube-" + group);
        var value = OwnUrls.on(node.host(), line.substring(name.length() + 1));
        return !pod.flags().isEmpty() && !pod.values(name.substring(2)).containsAll(FlagValues.split(value));
    }

    /** A line with the endpoint that a node still uses. kube-proxy's endpoint is compared by a step on the API. */
    String withEndpointOf(Seen node, String line) {
        return line.startsWith(ENDPOINT) && group != SettingGroup.KUBE_PROXY && showMove()
                ? KubeadmInit.otherEndpoint(node, fleet).map(ENDPOINT::concat).orElse(line)
                : line;
    }

    /** Whether the endpoint may have moved. Only then are the workers' kubeconfigs worth another round trip. */
    boolean showMove() {
        return masters()
                .anyMatch(master -> SettingNotes.isNoted(group, master)
                        || hasBegun(master)
                        || KubeadmInit.otherEndpoint(master, fleet).isPresent());
    }

    private boolean hasBegun(Seen node) {
        return node.get(Unfinished.of(group).read()).exists();
    }

    private Stream<Seen> masters() {
        var now = fleet.advisory();
        return Apiservers.existing(now).stream().map(now::seen);
    }
}
