package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Secret;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.PkiFiles;
import io.kha.step.Fleet;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a backup has beside the snapshot of etcd.
 *
 * @param settings what a definition must share with the backup's cluster
 * @param nodes the names of the definition's nodes
 * @param keys the authorities and the service-account keys, by their paths on masters
 */
public record BackupContents(
        Instant taken, Map<String, String> settings, String endpoint, List<String> nodes, Map<String, Secret> keys) {
    /** Keys come before their certificates, as the steps that make them have it. */
    static final List<String> PATHS = Stream.concat(
                    Stream.of(PkiFiles.TOKEN_KEY, PkiFiles.TOKEN_PUBLIC_KEY),
                    Stream.of(CaFiles.values()).flatMap(ca -> Stream.of(ca.key(), ca.certificate())))
            .toList();

    private static final String ENCRYPTION = "encryptionKeys";
    private static final String IDENTITY = "identity";

    /** With the file of the keys that encrypt Secrets, without which a snapshot is worthless. */
    static List<String> paths(Cluster cluster) {
        var encryption = cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).entrySet().stream()
                .filter(flag -> flag.getKey().endsWith("encryption-provider-config")
                        && flag.getValue().startsWith("/"))
                .map(flag -> onHost(flag.getValue(), cluster));
        return Stream.concat(
                        PATHS.stream().filter(path -> !Signed.outside(cluster) || !path.endsWith("ca.key")), encryption)
                .toList();
    }

    /** Where the host has a file of the apiserver's pod. */
    private static String onHost(String path, Cluster cluster) {
        return cluster.kubeadm().extraVolumes(Kubeadm.Component.APISERVER).stream()
                .filter(volume ->
                        cluster.binaries().isEmpty() && (path + "/").startsWith(folder(volume.mountPath()) + "/"))
                .max(Comparator.comparing(volume -> volume.mountPath().length()))
                .map(volume -> folder(volume.hostPath())
                        + path.substring(folder(volume.mountPath()).length()))
                .orElse(path);
    }

    private static String folder(String path) {
        return path.replaceFirst("/+$", "");
    }

    static List<Read<?>> reads(Cluster cluster) {
        return Stream.<Read<?>>concat(
                        paths(cluster).stream().map(Read::secret),
                        Stream.of(Read.secret(EncryptionConfig.PATH), EncryptionFile.READ, RotationNote.READ))
                .toList();
    }

    /** Takes the keys from a master that has all. */
    public static BackupContents of(Fleet fleet) {
        var cluster = fleet.cluster();

        for (var master : fleet.answering(cluster.masters())) {
            var keys = new TreeMap<String, Secret>();
            paths(cluster).forEach(path -> Optional.ofNullable(
                            fleet.seen(master).get(Read.secret(path)).secret())
                    .ifPresent(key -> keys.put(path, key)));
            if (keys.size() == paths(cluster).size() && Leaving.isOurs(master, fleet)) {
                var settings = new TreeMap<>(settings(cluster));
                Identity.of(fleet.seen(master))
                        .id()
                        .ifPresent(id -> settings.put(
                                IDENTITY,
                                fleet.seen(master).text(Identity.FILE.path()).strip()));
                var encrypting = EncryptionFile.names(fleet.seen(master), cluster);
                if (!encrypting.isEmpty()) {
                    settings.put(ENCRYPTION, String.join(" ", encrypting));
                }
                RotationNote.of(fleet).ifPresent(note -> note.keys()
                        .forEach(key -> new RotatedKey(key).authority().ifPresent(ca -> keepSigner(ca, keys))));
                ControlPlaneUpgraded.running(fleet.seen(master), cluster)
                        .ifPresent(version -> settings.put("kubernetes", version)); // before an upgrade
                return new BackupContents(
                        fleet.now(),
                        settings,
                        cluster.endpoint().hostPort(),
                        StandardRecipe.nodes(cluster).stream().map(Host::name).toList(),
                        keys);
            }
        }
        throw new KhaException("no master of " + cluster.name() + " that answers has all of " + paths(cluster)
                + ": apply a plan first, or check the masters");
    }

    /** The identity of the backup's cluster. Backups of earlier releases have only its authorities. */
    Identity identity() {
        return Identity.of(
                settings.getOrDefault(IDENTITY, ""),
                Identity.AUTHORITIES.stream()
                        .flatMap(file -> Stream.ofNullable(keys.get(file.path())))
                        .map(Secret::revealText));
    }

    /** A restored cluster is in no rotation, so it gets only the authority that signs. */
    private static void keepSigner(CaFiles ca, Map<String, Secret> keys) {
        var key = Objects.requireNonNull(keys.get(ca.key()));
        keys.computeIfPresent(
                ca.certificate(),
                (path, both) -> Secret.of(
                        CertificateAuthority.of(both.revealText(), key).certificate()));
    }

    /** The names of keys that may encrypt the backup's Secrets, and that a definition lacks. */
    List<String> missingKeys(Cluster cluster) {
        return Stream.of(settings.getOrDefault(ENCRYPTION, EncryptionConfig.PLAIN)
                        .split(" "))
                .filter(name -> !EncryptionConfig.names(cluster).contains(name))
                .toList();
    }

    private static Map<String, String> settings(Cluster cluster) {
        return Map.of(
                "name",
                cluster.name(),
                "kubernetes",
                cluster.kubernetes().toString(),
                "network",
                cluster.network().toString(),
                "serviceSubnet",
                cluster.serviceSubnet(),
                "dnsDomain",
                cluster.dnsDomain(),
                "binaries",
                String.valueOf(cluster.binaries().isPresent()));
    }

    /** The settings in which a definition differs, in words. */
    List<String> differences(Cluster cluster) {
        return new TreeMap<>(settings(cluster))
                .entrySet().stream()
                        .filter(now -> !now.getValue().equals(settings.get(now.getKey())))
                        .map(now -> now.getKey() + " (" + settings.get(now.getKey()) + " -> " + now.getValue() + ")")
                        .toList();
    }
}
