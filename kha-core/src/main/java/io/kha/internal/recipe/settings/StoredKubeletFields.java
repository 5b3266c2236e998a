package io.kha.internal.recipe.settings;

import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.network.SharedResolver;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.Op;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Writes the kubelets' ConfigMap ahead of {@link KubeletSet}, for hosts that join meanwhile. The master's marker has the digest of the fields,
 * and makes that step write the ConfigMap again even if the definition goes back.
 */
final class StoredKubeletFields {
    private static final Unfinished MARKER = Unfinished.of(SettingGroup.KUBELET);

    private StoredKubeletFields() {}

    /** Whether a master has yet to put the definition's fields in force. */
    static boolean areDue(Seen master, Fleet fleet) {
        return master.get(MARKER.read()).exists()
                || SettingNotes.inForce(SettingGroup.KUBELET, master, fleet)
                        .filter(was -> !was.equals(SettingNotes.wanted(fleet).lines(SettingGroup.KUBELET)))
                        .isPresent();
    }

    static List<Op> store(Seen master, Fleet fleet) {
        var cluster = fleet.cluster();
        if (areStored(master, fleet)) {
            return List.of();
        }
        var ops = new ArrayList<Op>(SettingsStep.checkFields(
                "KubeletConfiguration", cluster.kubeadm().kubelet(), master, fleet));
        ops.add(MARKER.begin());
        ops.add(SettingsStep.script("store-kubelet", master, cluster).attached(Duration.ofMinutes(3), ApiLists.LEASES));
        ops.addAll(SharedResolver.afterUpload(master, cluster));
        ops.add(NeededOps.written(MARKER.read().path(), "0644", Content.of(digest(fleet))));
        return List.copyOf(ops);
    }

    /** Forgets the digest of other fields, before the ConfigMap loses them. */
    static List<Op> outdated(Seen node, Fleet fleet) {
        return node.get(MARKER.read()).size() == digest(fleet).length() && !areStored(node, fleet)
                ? List.of(MARKER.begin())
                : List.of();
    }

    private static boolean areStored(Seen master, Fleet fleet) {
        return sha256(digest(fleet)).equals(master.get(MARKER.read()).sha256());
    }

    private static String digest(Fleet fleet) {
        return sha256(String.join("\n", new TreeSet<>(SettingNotes.wanted(fleet).lines(SettingGroup.KUBELET))));
    }

    private static String sha256(String text) {
        return Digests.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}
