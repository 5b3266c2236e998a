package io.kha.internal.recipe.pki;

import io.kha.internal.pki.CertificateText;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.render.Templates;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The public parts of a host's certificates, keys and kubeconfigs. The host derives them, so no private key leaves it. */
public final class KeyFiles {
    /** Starts about a hundred processes on a master, for which a slow host needs more than the usual 20 seconds. */
    public static final Read.Command READ = new Read.Command(
            List.of("bash", "-c", Templates.text("public-keys"), "public-keys"), Duration.ofMinutes(1), true);

    private static final String EMPTY = Content.of("").sha256();

    private final List<String> lines;

    private KeyFiles(List<String> lines) {
        this.lines = lines;
    }

    /** What a host has told. Throws UnknownRead if it has not. */
    public static KeyFiles on(Seen seen) {
        return new KeyFiles(CommandOutput.of(seen, READ).lines().toList());
    }

    private Stream<String> values(String path, String kind) {
        var start = path + " " + kind + " ";
        return lines.stream().filter(line -> line.startsWith(start)).map(line -> line.substring(start.length()));
    }

    public boolean has(String path) {
        return values(path, "digest").findAny().isPresent();
    }

    public boolean hasServer(String kubeconfig) {
        return values(kubeconfig, "server").findAny().isPresent();
    }

    public boolean encrypts(String path) {
        return values(path, "encrypts").findAny().isPresent();
    }

    /** Whether a file has a private key that can be parsed. */
    public boolean hasKey(String path) {
        return values(path, "key").findAny().isPresent();
    }

    /** The certificates of a file that can be parsed. */
    public List<X509Certificate> certificates(String path) {
        return CertificateText.decoded(values(path, "certificate"));
    }

    /** The public keys of a file, also those in certificates. */
    public Set<String> publicKeys(String path) {
        return Stream.concat(values(path, "public"), certificates(path).stream().map(KeyFiles::publicKey))
                .collect(Collectors.toSet());
    }

    public static String publicKey(X509Certificate certificate) {
        return Base64.getEncoder().encodeToString(certificate.getPublicKey().getEncoded());
    }

    /** The public key of a file's private key; empty if it has none. */
    public String key(String path) {
        return values(path, "key").findFirst().orElse("");
    }

    /** Whether a file has the public key of a private one. */
    public boolean match(String path, String key) {
        return publicKeys(path).contains(key(key));
    }

    /** Whether this tells of the file as it is, and not as it was before a step wrote it. */
    public boolean isOf(String path, FileState file) {
        return values(path, "digest").anyMatch(file.sha256()::equals);
    }

    static boolean isEmpty(FileState file) {
        return file.sha256().equals(EMPTY);
    }

    /** The state of a file of CAs or public keys. One that is empty or cannot be parsed counts as absent. */
    public static FileState trusted(Seen seen, String path, Fleet fleet) {
        var file = seen.file(path);
        boolean lost = isEmpty(file)
                || (differs(seen, path, fleet)
                        && Known.asked(() -> on(fleet.advisory().seen(seen.host())))
                                .filter(it -> it.isOf(path, file)
                                        && it.publicKeys(path).isEmpty())
                                .isPresent());
        return lost ? FileState.ABSENT : file;
    }

    /** Whether a master has both files of a pair that all masters share, and the key belongs to the other file. */
    static boolean hasPair(Seen seen, String path, String key, Fleet fleet) {
        if (!trusted(seen, path, fleet).isFile() || !seen.file(key).isFile() || isEmpty(seen.file(key))) {
            return false;
        }
        return !(differs(seen, path, fleet) || differs(seen, key, fleet)) || !areApart(seen, path, key, fleet);
    }

    /** Whether a key is known not to belong to a certificate. */
    static boolean areApart(Seen seen, String path, String key, Fleet fleet) {
        return !seen.file(key).sha256().isEmpty() // a file that is only planned has no digest yet
                && Known.asked(() -> on(fleet.advisory().seen(seen.host())))
                        .filter(it -> it.isOf(path, seen.file(path)) && it.isOf(key, seen.file(key)))
                        .filter(it -> !it.match(path, key))
                        .isPresent();
    }

    /** Whether the masters and this host have different files at a path. Only then is it worth a round trip to ask which is whole. */
    private static boolean differs(Seen seen, String path, Fleet fleet) {
        return Lists.with(fleet.answering(fleet.cluster().masters()), seen.host()).stream()
                        .map(host ->
                                Known.orElse(() -> fleet.seen(host).file(path).sha256(), ""))
                        .filter(digest -> !digest.isEmpty())
                        .distinct()
                        .count()
                > 1;
    }
}
