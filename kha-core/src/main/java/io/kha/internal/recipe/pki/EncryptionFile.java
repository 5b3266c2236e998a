package io.kha.internal.recipe.pki;

import io.kha.Cluster;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The keys for Secrets on a master. */
public final class EncryptionFile {
    public static final Read.File READ = Read.file(EncryptionConfig.PATH);

    /** On every master until all Secrets are stored again. It is empty until then; the master that has done it writes so into its own. */
    public static final Unfinished REWRITE = new Unfinished("secrets");

    private static final Pattern FLAG = Pattern.compile("--" + EncryptionConfig.FLAG + "=([^\\s\"']+)");

    private EncryptionFile() {}

    /** The names of a master's keys, the encrypting key first; none without the file. Digests tell, unless the file has other keys than the definition. */
    public static List<String> names(Seen seen, Cluster cluster) {
        if (!seen.get(READ).exists()) {
            return List.of();
        }
        return EncryptionConfig.names(cluster).stream()
                .map(first -> EncryptionConfig.of(cluster, first))
                .filter(file -> Content.of(file).sha256().equals(seen.get(READ).sha256()))
                .findFirst()
                .or(() -> Optional.ofNullable(seen.get(Read.secret(READ.path())).secret()))
                .map(EncryptionConfig::names)
                .orElse(List.of());
    }

    public static List<Op> write(String first, Seen seen, Cluster cluster) {
        return NeededOps.file(seen, READ.path(), "0600", Content.of(EncryptionConfig.of(cluster, first)));
    }

    /** The file that a master's apiserver is told to read. */
    public static Optional<String> inUse(Seen seen, Cluster cluster) {
        var flags = cluster.binaries().isPresent()
                ? UnitFiles.flagFile(UnitProgram.APISERVER, cluster)
                : Apiservers.MANIFEST.path();
        return Matches.of(FLAG, seen.text(flags)).findFirst();
    }

    public static Decision foreign(Seen seen, String path) {
        return Decision.refused(
                seen.host().name(),
                "the apiserver decrypts with the keys in " + path
                        + ", but with this definition it would no longer read that file",
                "name that file in the apiserver's flag " + EncryptionConfig.FLAG + ", and give no encryptionKeys");
    }

    public static boolean isRewriteNoted(Fleet fleet) {
        return Apiservers.existing(fleet).stream()
                .anyMatch(master -> fleet.seen(master).get(REWRITE.read()).exists());
    }

    /** Whether a running apiserver has other keys than the definition. */
    public static boolean isOutdated(Fleet fleet) {
        var cluster = fleet.cluster();
        return !cluster.kubeadm().encryptionKeys().isEmpty()
                && Apiservers.existing(fleet).stream()
                        .anyMatch(master -> !EncryptionFile.names(fleet.seen(master), cluster)
                                .equals(EncryptionConfig.names(cluster)));
    }
}
