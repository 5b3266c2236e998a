package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads a file's SHA-256 from a checksum file: a digest alone, or lines as {@code sha256sum} prints them, also inside a clear signature
 * (RFC 4880, section 7), or the index of a Helm repository. The signature is not checked.
 */
final class ChecksumFile {
    static final int LARGEST = 1 << 20;
    static final int LARGEST_INDEX = 16 << 20; // that of Cilium's charts has 2 MB

    private static final Pattern LINE = Pattern.compile("(\\p{XDigit}{64})(?:[ \t]+\\*?(.+))?");

    /** Helm sorts the keys of a chart, so its digest comes before its address. */
    private static final Pattern INDEXED =
            Pattern.compile("(?s)\\n {4}digest: (\\p{XDigit}{64})\\s.{0,9999}? urls:\\s+- (\\S+)");

    private ChecksumFile() {}

    /**
     * Returns the digest in lower case.
     *
     * @param where the checksum file, for messages
     */
    static String digest(String text, String name, String where) {
        var lines = content(
                isIndex(where)
                        ? INDEXED.matcher(text)
                                .results()
                                .map(it -> it.group(1) + " " + it.group(2) + "\n")
                                .collect(Collectors.joining())
                        : text);
        var found = new TreeSet<String>();
        var any = false;
        for (var line : lines) {
            var match = LINE.matcher(line);
            if (match.matches()) {
                any = true;
                var file = match.group(2); // some release scripts leave their folder in front of it
                if (file == null ? lines.size() == 1 : file.equals(name) || file.endsWith("/" + name)) {
                    found.add(match.group(1).toLowerCase(Locale.ROOT));
                }
            }
        }
        if (!any) {
            throw ErrorCode.INVALID_FILE.exception(
                    where + " is not a file of SHA-256 checksums; "
                            + (lines.isEmpty() ? "it is empty" : "it begins with " + Shown.quoted(lines.getFirst())),
                    "check the address, and whether a proxy or a login page answers in its place");
        }
        if (found.size() != 1) {
            throw ErrorCode.INVALID_FILE.exception(
                    where + " has " + (found.isEmpty() ? "no checksum" : "different checksums") + " for "
                            + Shown.plain(name),
                    "check that this release has the file, or pin its digest");
        }
        return found.first();
    }

    static boolean isIndex(String address) {
        return address.endsWith("/index.yaml");
    }

    /** The lines that are not empty; of a signed file only the signed ones. */
    private static List<String> content(String text) {
        var lines = text.replace("\ufeff", "").lines().map(String::strip).toList();
        var start = lines.indexOf("-----BEGIN PGP SIGNED MESSAGE-----");
        var content = new ArrayList<String>();
        var inHeaders = start >= 0;
        for (var line : lines.subList(start + 1, lines.size())) {
            if (line.equals("-----BEGIN PGP SIGNATURE-----")) {
                break;
            }
            if (line.isEmpty()) {
                inHeaders = false;
            } else if (!inHeaders) {
                content.add(start >= 0 && line.startsWith("- ") ? line.substring(2) : line);
            }
        }
        return content;
    }
}
