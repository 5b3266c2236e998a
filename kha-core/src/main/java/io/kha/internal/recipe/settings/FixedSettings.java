package io.kha.internal.recipe.settings;

import io.kha.Kubeadm;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The flags and fields that cannot change in a running cluster. A definition may still take on the value that is in use. */
public final class FixedSettings {

    public static final String PREFIX = "--etcd-prefix";

    private static final Set<String> NAMES = Set.of(
            PREFIX,
            "--service-cluster-ip-range",
            "--cluster-cidr",
            "--cluster-domain",
            "--hostname-override",
            "--advertise-address",
            "clusterDomain");

    private FixedSettings() {}

    /** Those of a group to which the definition would give another value on a node. */
    static Stream<String> changed(SettingGroup group, Seen seen, Fleet fleet) {
        var wanted = SettingNotes.wanted(group, seen.host(), fleet);
        var now = fleet.advisory().seen(seen.host());
        return SettingLines.changed(SettingNotes.inForce(group, seen, fleet).orElse(wanted), wanted).stream()
                .filter(NAMES::contains)
                .filter(name -> !wanted.contains(name + "=" + value(name, path(group), now)));
    }

    /** Whether no definition can have a setting of this file, because it would change on some node. */
    public static boolean differsBetweenNodes(String name, String path, Fleet fleet) {
        return NAMES.contains(name) && values(name, path, fleet).size() > 1;
    }

    /** The prefix under which all apiservers keep the cluster's objects, if the definition has another. */
    public static Optional<String> undefinedPrefix(Fleet fleet) {
        var values = values(PREFIX, Apiservers.MANIFEST.path(), fleet);
        var defined = fleet.cluster()
                .kubeadm()
                .extraArgs(Kubeadm.Component.APISERVER)
                .getOrDefault("etcd-prefix", "/registry");
        return values.stream().findFirst().filter(it -> values.size() == 1 && !it.isEmpty() && !it.equals(defined));
    }

    private static Set<String> values(String name, String path, Fleet planned) {
        var fleet = planned.advisory();
        var ofKubelet = path.equals(NodeFiles.KUBELET_PATH) || path.equals(NodeFiles.FLAGS_PATH);
        return fleet
                .answering(
                        ofKubelet
                                ? Where.nodes(fleet.cluster())
                                : fleet.cluster().masters())
                .stream()
                .map(fleet::seen)
                .filter(seen -> !seen.text(path).isEmpty())
                .map(seen -> value(name, path, seen))
                .collect(Collectors.toSet());
    }

    private static String path(SettingGroup group) {
        return switch (group) {
            case KUBELET -> NodeFiles.KUBELET_PATH;
            case KUBELET_FLAGS -> NodeFiles.FLAGS_PATH;
            default -> Apiservers.manifest("kube-" + group).path();
        };
    }

    /** As {@link SettingLines} spell it; empty if the file lacks the setting. */
    private static String value(String name, String path, Seen seen) {
        return switch (path) {
            case NodeFiles.KUBELET_PATH ->
                Documents.first(seen.text(path)).path(name).toString();
            case NodeFiles.FLAGS_PATH ->
                new NodeFiles(seen).flagSettings().values().getOrDefault(name, "");
            default ->
                StaticPod.of(seen, path.replaceAll(".*/|\\.yaml$", "")).flags().getOrDefault(name.substring(2), "");
        };
    }
}
