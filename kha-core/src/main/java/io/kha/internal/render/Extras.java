package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Kubeadm.Component;
import io.kha.Kubeadm.Volume;
import io.kha.internal.model.KubeletServing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The flags and volumes that the definition gives a program, by name or through other settings. {@link ControlPlaneFiles} has its files. */
final class Extras {
    private Extras() {}

    static Map<String, String> flags(Cluster cluster, Component component) {
        var flags = new TreeMap<>(ControlPlaneFiles.flags(cluster, component));
        if (component == Component.APISERVER) {
            flags.putAll(AuditLog.flags(cluster));
            if (KubeletServing.isAdded(cluster)) {
                flags.put(KubeletServing.FLAG, KubeletServing.authority(cluster));
            }
            if (!cluster.kubeadm().encryptionKeys().isEmpty()) {
                flags.put(EncryptionConfig.FLAG, EncryptionConfig.PATH);
            }
        }
        flags.putAll(cluster.kubeadm().extraArgs(component));
        flags.replaceAll((flag, value) -> ControlPlaneFiles.resolved(value, cluster, component));
        return flags;
    }

    /** The volumes as kubeadm's documents have them. */
    static List<Map<String, Object>> volumes(Cluster cluster, Component component) {
        var given = cluster.kubeadm().extraVolumes(component);
        var all = new ArrayList<Map<String, Object>>();
        given.forEach(volume -> all.add(tree("extra-" + all.size(), volume).fields()));
        AuditLog.folder(cluster)
                .filter(folder -> component == Component.APISERVER
                        && given.stream().noneMatch(volume -> (folder + "/")
                                .startsWith(volume.mountPath().replaceFirst("/?$", "/"))))
                .ifPresent(folder -> all.add(tree("audit-log", new Volume(folder, folder, false))
                        .set("pathType", "DirectoryOrCreate")
                        .fields()));
        ControlPlaneFiles.folder(cluster, component)
                .ifPresent(folder ->
                        all.add(tree("kha-files", new Volume(folder, ControlPlaneFiles.seenAt(component), true))
                                .set("pathType", "Directory")
                                .fields()));
        return all;
    }

    private static Tree tree(String name, Volume volume) {
        return new Tree()
                .set("name", name)
                .set("hostPath", volume.hostPath())
                .set("mountPath", volume.mountPath())
                .set("readOnly", volume.readOnly());
    }
}
