package io.kha.internal.recipe.pki;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.model.BuiltWith;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Cells.Cell;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The keys for Secrets on a master. */
public final class EncryptionFile {
    public static final Read.File READ = Read.file(EncryptionConfig.PATH);
    static final Read.File KEY = Read.file(EncryptionConfig.KEY_PATH);

    /** On every master until all Secrets are stored again. It is empty until then; the master that has done it writes so into its own. */
    public static final Unfinished REWRITE = new Unfinished("secrets");

    private static final Pattern FLAG = Pattern.compile("--" + EncryptionConfig.FLAG + "=([^\\s\"']+)");

    private EncryptionFile() {}

    /** The names of a master's keys, the encrypting key first; none without the file. Digests tell, unless the file has other keys than the definition. */
    public static List<String> names(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!seen.get(READ).exists()) {
            return List.of();
        }
        if (isOnlyPlanned(seen)) {
            return ControlPlane.existing(fleet.advisory()).isPresent()
                    ? List.of(EncryptionConfig.PLAIN, EncryptionConfig.OWN)
                    : EncryptionConfig.names(cluster);
        }
        return EncryptionConfig.names(cluster).stream()
                .map(first -> EncryptionConfig.of(cluster, first))
                .filter(file -> Content.of(file).sha256().equals(seen.get(READ).sha256()))
                .findFirst()
                .or(() -> Optional.ofNullable(seen.get(Read.secret(READ.path())).secret()))
                .map(EncryptionConfig::names)
                .orElse(List.of());
    }

    /** Whether a master has keys of the user's, and the definition has none. {@link ApiserverFilesPlaced} refuses that. */
    public static boolean hasUndefinedKeys(Seen seen, Fleet fleet) {
        return fleet.cluster().kubeadm().encryptionKeys().isEmpty()
                && !List.of(EncryptionConfig.PLAIN, EncryptionConfig.OWN).containsAll(names(seen, fleet));
    }

    /** Whether a plan writes the file with a key that only its apply makes. */
    private static boolean isOnlyPlanned(Seen seen) {
        return seen.get(READ).isFile() && seen.get(READ).sha256().isEmpty();
    }

    public static List<Op> write(String first, Seen seen, Fleet fleet) {
        return isOnlyPlanned(seen) && names(seen, fleet).getFirst().equals(first)
                ? List.of()
                : written(READ.path(), cluster -> EncryptionConfig.of(cluster, first), seen, fleet);
    }

    static List<Op> writeOwnKey(Seen seen, Fleet fleet) {
        return written(KEY.path(), cluster -> EncryptionConfig.ownKey(cluster).orElseThrow(), seen, fleet);
    }

    /** Makes kha's own key if the cluster needs one and has none. */
    private static List<Op> written(String path, Function<Cluster, Secret> content, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!EncryptionConfig.usesOwnKey(cluster)
                || EncryptionConfig.ownKey(cluster).isPresent()) {
            return NeededOps.file(seen, path, "0600", Content.of(content.apply(cluster)));
        }
        var withKey = new Cell<>("encryption-key", "a new key", making -> {
            var key = new byte[32];
            making.random().nextBytes(key);
            var made = List.of(Secret.of(Base64.getEncoder().encodeToString(key)));
            return ClusterParts.asBuilt(
                    cluster, new BuiltWith(ClusterParts.builtWith(cluster).defaults(), made));
        });
        return List.of(NeededOps.written(path, "0600", fleet.cells().content(withKey, content.andThen(Content::of))));
    }

    /** The file that a master's apiserver is told to read. */
    public static Optional<String> inUse(Seen seen, Cluster cluster) {
        return Matches.of(FLAG, seen.text(flags(cluster).path())).findFirst();
    }

    static Read.File flags(Cluster cluster) {
        return cluster.binaries().isPresent()
                ? Read.text(UnitFiles.flagFile(UnitProgram.APISERVER, cluster))
                : Apiservers.MANIFEST;
    }

    public static Decision foreign(Seen seen, String path) {
        return Decision.refused(
                seen.host().name(),
                "the apiserver decrypts with the keys in " + path
                        + ", but with this definition it would no longer read that file",
                "name that file in the apiserver's flag " + EncryptionConfig.FLAG
                        + ", and set neither encryptSecrets nor encryptionKeys");
    }

    public static boolean isRewriteNoted(Fleet fleet) {
        return Apiservers.existing(fleet).stream()
                .anyMatch(master -> fleet.seen(master).get(REWRITE.read()).exists());
    }

    /** Whether a running apiserver has other keys than the definition. */
    public static boolean isOutdated(Fleet fleet) {
        var cluster = fleet.cluster();
        return EncryptionConfig.isUsed(cluster)
                && Apiservers.existing(fleet).stream()
                        .anyMatch(master -> !names(fleet.seen(master), fleet).equals(EncryptionConfig.names(cluster)));
    }
}
