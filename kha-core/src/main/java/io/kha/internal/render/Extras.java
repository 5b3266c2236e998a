package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Kubeadm.Component;
import io.kha.Kubeadm.Volume;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.releases.Release;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The flags and volumes that the definition gives a program, by name or through other settings. {@link ControlPlaneFiles} has its files. */
public final class Extras {
    /** The folders that kubeadm mounts into the apiserver and the controller-manager, where a host has them. */
    private static final List<String> MOUNTED = List.of(
            "/etc/kubernetes/pki",
            "/etc/ssl/certs",
            "/etc/pki/ca-trust",
            "/etc/pki/tls/certs",
            "/etc/ca-certificates",
            "/usr/share/ca-certificates",
            "/usr/local/share/ca-certificates");

    private Extras() {}

    public static Map<String, String> flags(Cluster cluster, Component component) {
        var flags = new TreeMap<>(ControlPlaneFiles.flags(cluster, component));
        if (component == Component.APISERVER) {
            flags.putAll(AuditLog.flags(cluster));
            if (KubeletServing.isAdded(cluster)) {
                flags.put(KubeletServing.FLAG, KubeletServing.authority(cluster));
            }
            if (EncryptionConfig.isUsed(cluster)) {
                flags.put(EncryptionConfig.FLAG, EncryptionConfig.PATH);
            }
        }
        flags.putAll(OwnUrls.common(AccountIssuers.extraArgs(cluster, component)));
        AdmissionPlugins.enabled(flags).ifPresent(all -> flags.put(AdmissionPlugins.ENABLE, all));
        flags.replaceAll((_, value) -> ControlPlaneFiles.resolved(value, cluster, component));
        return flags;
    }

    /** The volumes as kubeadm's documents have them. */
    static List<Map<String, Object>> volumes(Cluster cluster, Component component) {
        var given = Lists.concat(cluster.kubeadm().extraVolumes(component), inEtcPki(cluster, component));
        var all = new ArrayList<Map<String, Object>>();
        given.forEach(volume -> all.add(tree("extra-" + all.size(), volume).fields()));
        AuditLog.folder(cluster)
                .filter(folder -> component == Component.APISERVER
                        && given.stream()
                                .noneMatch(volume -> (folder + "/")
                                        .startsWith(volume.mountPath().replaceFirst("/?$", "/"))))
                .ifPresent(folder -> all.add(tree("audit-log", new Volume(folder, folder, false))
                        .set("pathType", "DirectoryOrCreate")
                        .fields()));
        ControlPlaneFiles.folder(cluster, component)
                .ifPresent(folder ->
                        all.add(tree("kha-files", new Volume(folder, ControlPlaneFiles.seenAt(component), true))
                                .set("pathType", "Directory")
                                .fields()));
        // kubeadm mounts certificatesDir in place of the usual directory. Only the file is added, because kubeadm
        // mounts that directory too if etcd's certificates are in it, and a pod refuses a path that is mounted twice.
        if (component == Component.APISERVER
                && cluster.kubeadm().certificatesDir().isPresent()
                && EncryptionConfig.isUsed(cluster)
                && HostFileReaders.onHost(EncryptionConfig.PATH, given).isEmpty()) {
            all.add(tree("kha-encryption", new Volume(EncryptionConfig.PATH, EncryptionConfig.PATH, true))
                    .set("pathType", "File")
                    .fields());
        }
        return all;
    }

    /** What a program's pod sees of the host. */
    public static List<Volume> visible(Cluster cluster, Component component) {
        return Lists.concat(givenAndKubeadms(cluster, component), inEtcPki(cluster, component));
    }

    private static List<Volume> givenAndKubeadms(Cluster cluster, Component component) {
        var folders = Release.of(cluster).mountsEtcPki() ? Lists.with(MOUNTED, "/etc/pki") : MOUNTED;
        return Lists.concat(
                cluster.kubeadm().extraVolumes(component),
                folders.stream()
                        .filter(_ -> component != Component.SCHEDULER)
                        .map(folder -> new Volume(folder, folder, true))
                        .toList());
    }

    /** The folders in /etc/pki that flags name and kubeadm no longer mounts. A patch may mount them too, and twice is refused. */
    private static List<Volume> inEtcPki(Cluster cluster, Component component) {
        var mounted = givenAndKubeadms(cluster, component);
        return cluster.kubeadm().extraArgs(component).values().stream()
                .flatMap(FlagValues::parts)
                .filter(path -> path.startsWith("/etc/pki/")
                        && component != Component.SCHEDULER
                        && HostFileReaders.onHost(path, mounted).isEmpty())
                .map(path -> path.substring(0, path.lastIndexOf('/')))
                .filter(_ ->
                        cluster.kubeadm().patches().values().stream().noneMatch(patch -> patch.contains("/etc/pki")))
                .distinct()
                .sorted()
                .map(folder -> new Volume(folder, folder, true))
                .toList();
    }

    private static Tree tree(String name, Volume volume) {
        return new Tree()
                .set("name", name)
                .set("hostPath", volume.hostPath())
                .set("mountPath", volume.mountPath())
                .set("readOnly", volume.readOnly());
    }
}
