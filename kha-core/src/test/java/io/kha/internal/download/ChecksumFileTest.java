package io.kha.internal.download;

import static io.kha.internal.download.Downloading.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.util.TextDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checksum files as the projects' release scripts write them. */
class ChecksumFileTest {
    private static final String ONE = TextDigest.of("one");
    private static final String TWO = TextDigest.of("two");

    private static String digest(String text, String name) {
        return ChecksumFile.digest(text, name, "SUMS");
    }

    /** RFC 4880, section 7. */
    private static String signed(String text) {
        return "-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA512\n\n" + text
                + "\n-----BEGIN PGP SIGNATURE-----\n\niQJEBAEBCgAu\n=AbCd\n-----END PGP SIGNATURE-----\n";
    }

    /** WriteChecksums in pkg/release/release.go of kubernetes/release. */
    @Test
    void kubernetesHasTheDigestAlone() {
        assertEquals(ONE, digest(ONE, "kubelet"));
    }

    /** The target for releases in containerd's Makefile: sha256sum of the archive. */
    @Test
    void containerdHasDigestAndName() {
        var name = "containerd-2.1.4-linux-amd64.tar.gz";
        assertEquals(ONE, digest(ONE + "  " + name + "\n", name));
        refused(() -> digest(ONE + "  " + name + "\n", "other.tar.gz"), "SUMS has no checksum for other.tar.gz");
    }

    /** As `helm repo index` writes it, with texts of any length between a digest and its address. */
    @Test
    void aHelmRepositoryHasAnIndex() {
        var random = new Random(1);
        var index = new StringBuilder("apiVersion: v1\nentries:\n  net:\n");
        for (int i = 0; i < 50; i++) {
            index.append(
                    "  - annotations:\n      notes: digest: %s\n    digest: %064x\n    keywords:\n%s    urls:\n    - %snet-1.%d.0.tgz\n"
                            .formatted(
                                    ONE,
                                    i,
                                    "    - word\n".repeat(random.nextInt(40)),
                                    random.nextBoolean() ? "https://example.org/" : "",
                                    i)
                            .replace("\n", random.nextBoolean() ? "\r\n" : "\n"));
        }
        for (int i = 0; i < 50; i++) {
            assertEquals(
                    "%064x".formatted(i),
                    ChecksumFile.digest(index.toString(), "net-1." + i + ".0.tgz", "site/index.yaml"));
        }
        refused(
                () -> ChecksumFile.digest(index.toString(), "net-2.0.0.tgz", "site/index.yaml"),
                "no checksum for net-2.0.0.tgz");
    }

    /** scripts/release.sh of etcd. */
    @Test
    void etcdHasAList() {
        var list = ONE + "  etcd-v3.6.4-linux-amd64.tar.gz\n" + TWO + "  etcd-v3.6.4-linux-arm64.tar.gz\n";
        assertEquals(TWO, digest(list, "etcd-v3.6.4-linux-arm64.tar.gz"));
    }

    /** script/release_sign.sh of runc: gpg --clear-sign. */
    @Test
    void runcHasASignedList_ofWhichOnlyTheSignedLinesCount() {
        var text = TWO + "  runc.amd64\n" + signed(ONE + "  runc.amd64") + TWO + "  runc.arm64\n";
        assertEquals(ONE, digest(text, "runc.amd64"));
        refused(() -> digest(text, "runc.arm64"), "no checksum for runc.arm64");
    }

    @Test
    void whatIsUnclearIsRefused() {
        refused(() -> digest("", "a"), "it is empty");
        refused(() -> digest("<html>\u001b", "a"), "it begins with \"<html>\\u001b\"");
        refused(() -> digest(ONE + TWO + "  a", "a"), "is not a file of SHA-256 checksums");
        refused(() -> digest(ONE + "\n" + TWO, "a"), "no checksum");
        refused(() -> digest(ONE + "  a\n" + TWO + "  a", "a"), "different checksums");
    }

    @Test
    void everyNameGetsItsOwnDigest() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var names = new ArrayList<>(List.of("runc", "runc.amd64", "xrunc", "runc.amd64.asc", "a b", "c+", "c"));
            Collections.shuffle(names, random);
            var listed = names.subList(1, 2 + random.nextInt(names.size() - 1));
            var lines = new ArrayList<String>();
            for (var name : listed) {
                var digest = TextDigest.of(name + seed);
                lines.add((random.nextBoolean() ? digest : digest.toUpperCase(Locale.ROOT))
                        + List.of("  ", " *", " ", "\t", "  ./", "  /out/").get(random.nextInt(6))
                        + name
                        + "\n".repeat(random.nextInt(2)));
            }
            var plain = String.join("\n", lines);
            var text =
                    (random.nextBoolean() ? plain : signed(plain)).replace("\n", random.nextBoolean() ? "\n" : "\r\n");
            for (var name : listed) {
                assertEquals(TextDigest.of(name + seed), digest(text, name), text);
            }
            refused(() -> digest(text, names.getFirst()), "no checksum for");
        }
    }
}
