package io.kha.internal.recipe.backup;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.internal.model.BuiltWith;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.model.IpFamily;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.render.ContentNames;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a backup has beside the snapshot of etcd.
 *
 * @param settings what a definition must share with the backup's cluster
 * @param nodes the names of the snapshot's nodes
 * @param keys the authorities and the service-account keys, by their paths on masters
 */
public record BackupContents(
        Instant taken, Map<String, String> settings, String endpoint, List<String> nodes, Map<String, Secret> keys) {
    /** The cluster's own keys. They come before their certificates, as the steps that make them have it. */
    public static final List<String> PATHS = Stream.concat(
                    Stream.of(EncryptionConfig.KEY_PATH, PkiFiles.TOKEN_KEY, PkiFiles.TOKEN_PUBLIC_KEY),
                    Stream.of(CaFiles.values()).flatMap(ca -> Stream.of(ca.key(), ca.certificate())))
            .toList();

    /** In a kept snapshot's {@code backup.json}: the keys that were being rotated. */
    static final String ROTATED = "rotated";

    private static final String ENCRYPTION = "encryptionKeys";
    private static final String DEFAULTS = "defaults";
    private static final String ISSUERS = "issuers";
    private static final String IDENTITY = "identity";
    private static final String OTHER_NODES = "otherNodes";

    /** The files that a definition names, with that of the keys that encrypt Secrets, without which a snapshot is worthless. */
    public static List<String> paths(Cluster cluster) {
        var encryption = cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).entrySet().stream()
                .filter(flag -> flag.getKey().endsWith("encryption-provider-config")
                        && flag.getValue().startsWith("/")
                        && !ControlPlaneFiles.has(cluster, Kubeadm.Component.APISERVER, flag.getValue()))
                .map(flag -> onHost(flag.getValue(), cluster));
        return Stream.concat(
                        PATHS.stream()
                                .filter(path -> !path.equals(EncryptionConfig.KEY_PATH)) // not every cluster has it
                                .filter(path -> !OutsideAuthority.outside(cluster) || !path.endsWith("ca.key")),
                        encryption)
                .toList();
    }

    /** Where the host has a file of the apiserver's pod. */
    private static String onHost(String path, Cluster cluster) {
        return cluster.kubeadm().extraVolumes(Kubeadm.Component.APISERVER).stream()
                .filter(volume ->
                        cluster.binaries().isEmpty() && (path + "/").startsWith(folder(volume.mountPath()) + "/"))
                .max(Comparator.comparingInt(volume -> volume.mountPath().length()))
                .map(volume -> folder(volume.hostPath())
                        + path.substring(folder(volume.mountPath()).length()))
                .orElse(path);
    }

    private static String folder(String path) {
        return path.replaceFirst("/+$", "");
    }

    /** What a backup first reads of a master. */
    static List<Read<?>> reads(Cluster cluster) {
        var reads = new ArrayList<>(RunningSettings.reads());
        reads.addAll(List.of(
                Ownership.CLAIM,
                Read.secret(EncryptionConfig.PATH),
                EncryptionFile.READ,
                EncryptionFile.REWRITE.read(),
                RotationNote.READ));
        Lists.concat(PATHS, paths(cluster)).forEach(path -> reads.add(Read.secret(path)));
        reads.addAll(definedFiles(cluster));
        return reads.stream().distinct().toList();
    }

    /** The reads of the files that the definition gives the control plane. */
    public static List<Read.File> definedFiles(Cluster cluster) {
        return ControlPlaneFiles.all(cluster).keySet().stream()
                .map(Read::secret)
                .toList();
    }

    /** The read of an encryption file that only the master's apiserver names; empty if {@link #reads} has all. */
    public static Optional<Read<?>> furtherRead(Seen master, Cluster cluster) {
        return usersEncryption(master, cluster)
                .filter(path -> path.startsWith("/") && !paths(cluster).contains(path))
                .map(Read::secret);
    }

    private static Optional<String> usersEncryption(Seen master, Cluster cluster) {
        return new RunningSettings(master, cluster)
                .encryptionFile()
                .filter(path -> !path.equals(EncryptionConfig.PATH));
    }

    /** The files that a restore cannot do without. */
    private static Stream<String> needed(Seen master, Cluster cluster) {
        return Stream.concat(
                paths(cluster).stream().filter(PATHS::contains), usersEncryption(master, cluster).stream());
    }

    /** The files that a backup takes if the master has them. Those of the definition are there for a restore with that definition. */
    static List<String> files(Seen master, Cluster cluster) {
        return Stream.of(
                        PATHS.stream(),
                        paths(cluster).stream(),
                        needed(master, cluster),
                        ControlPlaneFiles.all(cluster).keySet().stream())
                .flatMap(each -> each)
                .filter(path -> path.startsWith("/"))
                .distinct()
                .toList();
    }

    /** The masters whose files tell what the cluster runs with. While encryption is turned on, only some name its file; they come first. */
    static List<Host> masters(Fleet fleet) {
        var cluster = fleet.cluster();
        return fleet.answering(cluster.masters()).stream()
                .filter(master ->
                        Ownership.hasName(master, fleet) && new RunningSettings(fleet.seen(master), cluster).known())
                .sorted(Comparator.comparing(master -> new RunningSettings(fleet.seen(master), cluster)
                        .encryptionFile()
                        .isEmpty()))
                .toList();
    }

    /** The first master that has all files which a restore needs. */
    public static Seen source(Fleet fleet) {
        return source(masters(fleet), fleet);
    }

    /** The same without a quorum. Then no apply can write a lost manifest again, so a master without it has to do. */
    public static Seen survivingSource(Fleet fleet) {
        var whole = masters(fleet);
        var damaged = Apiservers.existing(fleet).stream().filter(master -> Ownership.hasName(master, fleet));
        return source(whole.isEmpty() ? damaged.toList() : whole, fleet);
    }

    private static Seen source(List<Host> candidates, Fleet fleet) {
        var cluster = fleet.cluster();
        var masters = candidates.stream().map(fleet::seen).toList();
        if (fleet.answering(cluster.masters()).isEmpty()) {
            throw ErrorCodes.noMasterHas(fleet, "the keys");
        }
        if (masters.isEmpty()) {
            throw ErrorCodes.lacking(
                    fleet,
                    cluster.masters(),
                    ErrorCode.NOT_BUILT,
                    "no backup was made, because no master of " + cluster.name()
                            + " that answers has the cluster's keys and kube-apiserver settings",
                    Remedies.of("check the masters")
                            .orAfter(", ", Remedy.APPLY.as("or apply a plan first"))
                            .orAfter(
                                    ". ",
                                    Remedies.of(
                                                    "If the cluster was never built completely, or its reset was interrupted, restore a backup or finish with ",
                                                    Remedy.RESET)
                                            .when(ControlPlane.allAnswer(fleet))));
        }
        var first = masters.getFirst();
        if (new RunningSettings(first, cluster).binaries() != cluster.binaries().isPresent()) {
            throw ErrorCode.INVALID_DEFINITION.exception("no backup was made, because " + first.host()
                    + (cluster.binaries().isPresent()
                            ? " was set up with kubeadm, but the definition sets `binaries`"
                            : " was set up without kubeadm, but the definition does not set `binaries`")
                    + ": use the cluster's current definition");
        }
        return masters.stream()
                .filter(master -> usersEncryption(master, cluster).equals(usersEncryption(first, cluster))
                        && lacking(master, cluster).isEmpty())
                .findFirst()
                .orElseThrow(() -> KhaException.about(Diagnostics.of("no backup was made")
                        .withDetail(
                                ", ",
                                "because a restore would need "
                                        + String.join(", ", lacking(first, cluster)) + ", which " + first.host()
                                        + " does not have as a regular file")
                        .withDetail(". ", "No other reachable master has all keys")
                        .withDetail(". ", "Put the file there, and make the backup again")
                        .withCode(ErrorCode.BACKUP_PROBLEM)));
    }

    private static List<String> lacking(Seen master, Cluster cluster) {
        return needed(master, cluster)
                .filter(path ->
                        !path.startsWith("/") || master.get(Read.secret(path)).secret() == null)
                .toList();
    }

    /** All but the keys, as a master runs with it. Backups and kept snapshots both begin here. */
    static BackupContents withoutKeys(Seen master, Fleet fleet) {
        var cluster = fleet.cluster();
        var running = new RunningSettings(master, cluster);
        var settings = new TreeMap<>(settings(cluster));
        putDefaults(settings, cluster);
        settings.putAll(Map.of(
                "kubernetes",
                running.version(),
                "network",
                running.network(),
                "serviceSubnet",
                running.serviceSubnet(),
                "dnsDomain",
                running.dnsDomain()));
        var identity = ClusterIdentity.of(master.text(ClusterIdentity.FILE.path()), Stream.empty());
        identity.id().ifPresent(_ -> settings.put(IDENTITY, identity.text().strip()));
        var encrypting = EncryptionFile.names(master, fleet);
        if (encrypting.contains(EncryptionConfig.OWN)
                && master.get(EncryptionFile.REWRITE.read()).exists()) {
            encrypting = Lists.concat(
                    List.of(EncryptionConfig.PLAIN), encrypting); // some Secrets may not have the first key
        }
        if (!encrypting.isEmpty()) {
            settings.put(ENCRYPTION, String.join(" ", encrypting));
        }
        return new BackupContents(
                fleet.now(),
                settings,
                running.endpoint(),
                Where.nodes(cluster).stream().map(Host::name).toList(),
                Map.of());
    }

    /** All but the keys and the identity, for a cluster that runs as it is defined. */
    static BackupContents defined(Fleet fleet) {
        var cluster = fleet.cluster();
        var settings = new TreeMap<>(settings(cluster));
        if (EncryptionConfig.isUsed(cluster)) {
            settings.put(ENCRYPTION, String.join(" ", EncryptionConfig.names(cluster)));
        }
        return new BackupContents(
                fleet.now(),
                settings,
                cluster.endpoint().hostPort(),
                Where.nodes(cluster).stream().map(Host::name).toList(),
                Map.of());
    }

    private static void putDefaults(Map<String, String> settings, Cluster cluster) {
        if (!ClusterParts.builtWith(cluster).defaults().isEmpty()) {
            settings.put(DEFAULTS, ClusterParts.builtWith(cluster).text());
        }
        if (AccountIssuers.of(cluster).size() > 1) {
            settings.put(ISSUERS, String.join(" ", AccountIssuers.of(cluster)));
        }
    }

    /** With what a cluster was built with, which never changes, so the masters can tell it for an earlier snapshot. */
    public BackupContents builtLike(Cluster cluster) {
        var more = new TreeMap<>(settings);
        putDefaults(more, cluster);
        var all = new TreeMap<>(keys);
        EncryptionConfig.ownKey(cluster).ifPresent(key -> all.putIfAbsent(EncryptionConfig.KEY_PATH, key));
        return new BackupContents(taken, more, endpoint, nodes, all);
    }

    public BuiltWith builtWith() {
        var key = Optional.ofNullable(keys.get(EncryptionConfig.KEY_PATH)).flatMap(EncryptionConfig::ownKey);
        return BuiltWith.parse(settings.getOrDefault(DEFAULTS, ""), key.stream().toList())
                .withNames(ContentNames.in(keys))
                .withIssuers(
                        settings.containsKey(ISSUERS)
                                ? List.of(settings.get(ISSUERS).split(" "))
                                : List.of());
    }

    /** Whether the backup's apiservers encrypted with the file that kha writes, so that its stored flags name that file. */
    public boolean isEncrypted() {
        return !settings.getOrDefault(ENCRYPTION, EncryptionConfig.PLAIN).startsWith(EncryptionConfig.PLAIN);
    }

    /** Whether all Secrets are stored with kha's own key, as the cluster wants them. For other keys, backups do not tell. */
    public boolean isEncryptedAs(Cluster cluster) {
        var own = List.of(EncryptionConfig.OWN, EncryptionConfig.PLAIN);
        return EncryptionConfig.names(cluster).equals(own)
                && String.join(" ", own).equals(settings.get(ENCRYPTION));
    }

    BackupContents with(ClusterIdentity identity) {
        var more = new TreeMap<>(settings);
        more.put(IDENTITY, identity.text().strip());
        return new BackupContents(taken, more, endpoint, nodes, keys);
    }

    /** Takes the settings and keys from a master that {@link #source} has chosen. */
    public static BackupContents of(Seen master, Fleet fleet) {
        var keys = new TreeMap<String, Secret>();
        files(master, fleet.cluster())
                .forEach(path -> Optional.ofNullable(
                                master.get(Read.secret(path)).secret())
                        .ifPresent(key -> keys.put(path, key)));
        // The key that this master's apiserver reads comes first, because masters may disagree or have lost a file.
        Optional.ofNullable(master.get(Read.secret(EncryptionConfig.PATH)).secret())
                .flatMap(EncryptionConfig::ownKey)
                .or(() -> EncryptionConfig.ownKey(fleet.cluster()))
                .ifPresent(key -> keys.put(EncryptionConfig.KEY_PATH, key));
        RotationNote.of(fleet)
                .ifPresent(note -> note.keys().forEach(key -> CaFiles.of(key).ifPresent(ca -> keepSigner(ca, keys))));
        var rest = withoutKeys(master, fleet);
        return new BackupContents(rest.taken, rest.settings, rest.endpoint, rest.nodes, keys);
    }

    /** With the nodes that the snapshot has, in place of the definition's. Without any, the objects are not where etcdctl finds them. */
    public BackupContents withNodes(List<String> found) {
        if (found.isEmpty()) {
            return this;
        }
        var more = new TreeMap<>(settings);
        var others = found.stream().filter(name -> !nodes.contains(name)).toList();
        if (!others.isEmpty()) {
            more.put(OTHER_NODES, String.join(" ", others));
        }
        return new BackupContents(taken, more, endpoint, found, keys);
    }

    /** The nodes that the backup's definition did not name, such as those of a join command. */
    List<String> otherNodes() {
        return otherNodes(settings);
    }

    private static List<String> otherNodes(Map<String, String> settings) {
        return settings.containsKey(OTHER_NODES)
                ? List.of(settings.get(OTHER_NODES).split(" "))
                : List.of();
    }

    /** All but the time and the keys, as {@code backup.json} has it. Earlier releases delete every lost node of "nodes", so the others are not there. */
    public ObjectNode about() {
        var about = JsonNodeFactory.instance.objectNode().put("format", 1).put("endpoint", endpoint);
        definedNodes().forEach(about.putArray("nodes")::add);
        new TreeMap<>(settings).forEach(about.putObject("settings")::put);
        return about;
    }

    /** The reverse of {@link #about}. */
    public static BackupContents from(JsonNode about, Instant taken, Map<String, Secret> keys) {
        var settings = new TreeMap<String, String>();
        about.path("settings").properties().forEach(each -> settings.put(each.getKey(), asText(each.getValue())));
        var nodes = new ArrayList<String>();
        about.path("nodes").forEach(name -> nodes.add(asText(name)));
        nodes.addAll(otherNodes(settings));
        var signers = new TreeMap<>(keys);
        about.path(ROTATED)
                .forEach(key -> CaFiles.of(Rotation.Key.valueOf(asText(key))).ifPresent(ca -> keepSigner(ca, signers)));
        return new BackupContents(taken, settings, asText(about.path("endpoint")), nodes, signers);
    }

    /** The nodes that the backup's definition named. */
    public List<String> definedNodes() {
        var others = otherNodes();
        return nodes.stream().filter(name -> !others.contains(name)).toList();
    }

    /** The identity of the backup's cluster. Backups of earlier releases have only its authorities. */
    public ClusterIdentity identity() {
        return ClusterIdentity.of(
                settings.getOrDefault(IDENTITY, ""),
                ClusterIdentity.AUTHORITIES.stream()
                        .flatMap(file -> Stream.ofNullable(keys.get(file.path())))
                        .map(Secret::revealText));
    }

    /** A restored cluster is in no rotation, so it gets only the authority that signs. */
    private static void keepSigner(CaFiles ca, Map<String, Secret> keys) {
        var key = Objects.requireNonNull(keys.get(ca.key()));
        keys.computeIfPresent(
                ca.certificate(),
                (_, both) -> Secret.of(
                        CertificateAuthority.of(both.revealText(), key).certificate()));
    }

    /** The names of keys that may encrypt the backup's Secrets, and that a definition lacks. */
    public List<String> missingKeys(Cluster cluster) {
        return Stream.of(settings.getOrDefault(ENCRYPTION, EncryptionConfig.PLAIN)
                        .split(" "))
                .filter(name -> name.equals(EncryptionConfig.OWN)
                        ? builtWith().keys().isEmpty()
                        : !EncryptionConfig.names(cluster).contains(name))
                .toList();
    }

    private static Map<String, String> settings(Cluster cluster) {
        return Map.of(
                "name",
                cluster.name(),
                "kubernetes",
                cluster.kubernetes().toString(),
                "network",
                cluster.network()
                        + cluster.dualStack()
                                .map(dual -> "," + dual.podSubnet())
                                .orElse(""),
                "serviceSubnet",
                IpFamily.serviceSubnets(cluster),
                "dnsDomain",
                cluster.dnsDomain(),
                "binaries",
                String.valueOf(cluster.binaries().isPresent()));
    }

    /** The settings in which a definition differs, in words. */
    public Map<String, String> differences(Cluster cluster) {
        var differing = new TreeMap<>(settings(cluster));
        differing.entrySet().removeAll(settings.entrySet());
        differing.replaceAll((name, now) -> name + " (" + settings.get(name) + " -> " + now + ")");
        return differing;
    }
}
