package io.kha.internal.recipe.pki;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Certificates that somebody else signs: where they are on the controller, and whether they fit. */
public final class OutsideAuthority {
    public static final String REMEDY =
            "create the certificate requests with kha.requests(cluster), which only the Java SDK offers. Have them signed with their extensions (`-copy_extensions copy` in openssl), and load the definition again";

    private OutsideAuthority() {}

    public static boolean outside(Cluster cluster) {
        return cluster.binaries().flatMap(Binaries::signedIn).isPresent();
    }

    private static String folder(CaFiles ca) {
        return ca.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String name(LeafFiles leaf, Host host) {
        return folder(leaf.ca()) + "/" + host.name() + "_"
                + leaf.path().substring(leaf.path().lastIndexOf('/') + 1);
    }

    /** The file of a request or a certificate on the controller. */
    public static Path file(LeafFiles leaf, Host host, Cluster cluster, String suffix) {
        return cluster.binaries().flatMap(Binaries::signedIn).orElseThrow().resolve(name(leaf, host) + suffix);
    }

    /** The certificate of an outside authority; empty if kha signs. */
    public static Optional<String> authority(CaFiles ca, Cluster cluster) {
        return cluster.binaries().map(binaries -> binaries.signed().get(folder(ca) + "/ca.crt"));
    }

    static Optional<String> certificate(LeafFiles leaf, Host host, Cluster cluster) {
        return cluster.binaries().map(binaries -> binaries.signed().get(name(leaf, host) + ".crt"));
    }

    public static Read.Command publicKey(LeafFiles leaf) {
        return Read.command("openssl", "pkey", "-pubout", "-in", leaf.key());
    }

    /** Whether neither the controller nor the host has the certificate. */
    public static boolean isMissing(LeafFiles leaf, Seen seen, Cluster cluster) {
        return certificate(leaf, seen.host(), cluster).isEmpty()
                && seen.text(leaf.certificate()).isEmpty();
    }

    /** What is wrong with the controller's certificate, or with the host's if the controller has none. */
    public static Optional<String> trouble(LeafFiles leaf, Seen seen, Fleet fleet, Duration renewBefore) {
        var text = certificate(leaf, seen.host(), fleet.cluster()).orElseGet(() -> seen.text(leaf.certificate()));
        return LeafCheck.reasonToRenew(
                        text,
                        leaf.request(),
                        authority(leaf.ca(), fleet.cluster()).orElseThrow(),
                        fleet.now(),
                        renewBefore)
                .or(() ->
                        seen.file(leaf.key()).isFile() && LeafCheck.isFor(text, CommandOutput.of(seen, publicKey(leaf)))
                                ? Optional.empty()
                                : Optional.of("the certificate does not match the host's key " + leaf.key()));
    }
}
