package io.kha.internal.recipe.restore;

import io.kha.Loss;
import io.kha.PlannedStep;
import io.kha.internal.recipe.backup.SavedHistory;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.releases.Release;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Rewrite;
import io.kha.internal.step.StepId;
import java.util.List;
import java.util.stream.Stream;

/** Tells where a backup's ConfigMaps have the definition's settings already. A restore leaves those alone, and so keeps their manual edits. */
public record RestoredSettings(Restore restore, Fleet fleet) {
    private static final String KUBE_PROXY = "kubeadm|(kubeadm\\.kubeProxy|serviceProxy)\\b.*";

    /** Too many settings reach the control plane and the kubelets to list them, so this names those that do not. */
    private static final String OTHERS = "(?!(workers|pools|addons|maintenance)\\b).*";

    /** The ConfigMaps that a step of the restore rewrites. A plan cannot read the backup's, so it cannot name the edits in them. */
    List<Loss> losses(PlannedStep step) {
        return step.ops().stream()
                .filter(_ -> restore.kind() != Restore.Kind.GIVE_UP)
                .flatMap(op -> Rewrite.of(op).stream().flatMap(script -> rewritten(script, Rewrite.arguments(op))))
                .distinct()
                .map(
                        name -> Loss.of(
                                Loss.BACKUP_EDITS,
                                Fleet.API.name(),
                                "kube-system/ConfigMap/" + name,
                                step.id(),
                                "the restore rewrites this from the definition, so any manual edits in the restored data are lost"))
                .toList();
    }

    private Stream<String> rewritten(Rewrite script, List<String> arguments) {
        var kubeadm = Stream.of("kubeadm-config");
        var kubelet = Stream.of(Release.of(fleet.cluster()).kubeletConfigMap());
        var proxy = Stream.of("kube-proxy").filter(_ -> !arguments.contains(AddonScripts.ONLY_ADDRESS));
        return switch (script) {
            case SET_CONTROL_PLANE -> kubeadm;
            // The script compares these on the host. Without a backup at hand, the restore's first plan has listed the
            // loss.
            case RESTORE_CONFIG -> kubeadm.filter(_ -> restore.backup().isPresent() && !has("(kubernetes|etcd)\\b.*"));
            // It follows kubeadm init, which has written the kubelet's.
            case RESTORE_ADDONS -> Stream.concat(Stream.concat(kubeadm, kubelet), proxy);
            case STORE_KUBELET -> kubelet;
            case SET_KUBELET -> kubelet.filter(_ -> arguments.getFirst().equals("upload"));
            case SET_KUBE_PROXY -> proxy;
            case UPGRADE, REBUILD, SET_NAMES, ETCD_PATCHES, ETCD_FLAGS, ROTATE_CONTROL_PLANE -> Stream.empty();
        };
    }

    /** Whether a step on the API may find older settings of CoreDNS or kube-proxy in the backup, and roll out the definition's. */
    public boolean mayRollOut(PlannedStep step) {
        if (restore.backup().isEmpty()) {
            return false;
        }
        return StepId.DNS_SETTINGS.is(step)
                ? !has("dns\\b.*")
                : (StepId.KUBE_PROXY_ENDPOINT.is(step) || StepId.KUBE_PROXY_SETTINGS.is(step))
                        && !has(SettingGroup.KUBE_PROXY);
    }

    boolean hasKubeProxyFields() {
        return has(KUBE_PROXY);
    }

    boolean has(SettingGroup group) {
        return has(group == SettingGroup.KUBE_PROXY ? KUBE_PROXY + "|(endpoint|images)\\b.*" : OTHERS);
    }

    private boolean has(String keys) {
        return restore.backup()
                .filter(backup -> SavedHistory.hasSettings(backup.contents(), keys, fleet))
                .isPresent();
    }
}
