package io.kha.internal.userfiles;

import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.DerText;
import io.kha.internal.pki.PemText;
import io.kha.internal.util.GivenText;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The certificates that outside authorities have signed, as read from the controller.
 *
 * @param certificates PEM by the path in the folder, such as {@code etcd/ca.crt}
 */
public record SignedFolder(Path path, Map<String, String> certificates, List<String> troubles) {
    public static final List<String> AUTHORITIES = List.of("cluster", "etcd", "front-proxy");
    private static final int LIMIT = 64 << 20; // two certificates with their chains for each of 5,000 nodes

    /** Reads all certificates. Keys and other text in the files are left out, because plans show the rest. */
    public static SignedFolder read(Path folder) {
        var contents = new TreeMap<String, byte[]>();
        var troubles = new TreeSet<String>();
        long bytes = 0;
        for (var authority : AUTHORITIES) {
            if (!Files.isDirectory(folder.resolve(authority))) {
                continue; // the check names the missing ca.crt
            }
            try (var files = Files.newDirectoryStream(folder.resolve(authority), "[!.]*.crt")) {
                for (var path : files) {
                    var file = GivenFile.read(path);
                    bytes += file.bytes().length;
                    if (bytes > LIMIT) {
                        return new SignedFolder(
                                folder,
                                Map.of(),
                                List.of("the certificates are larger than " + (LIMIT >> 20) + " MiB together: "
                                        + folder));
                    }
                    contents.put(authority + "/" + path.getFileName(), file.bytes());
                    troubles.add(file.trouble());
                }
            } catch (IOException | DirectoryIteratorException e) {
                troubles.add(folder.resolve(authority) + " cannot be read: " + e);
            }
        }
        troubles.remove("");
        // Parsed only now, so that a folder past the limit is refused at once.
        var certificates = new TreeMap<String, String>();
        contents.forEach((name, content) -> {
            var text = PemText.of(GivenText.of(DerText.pem(content)));
            certificates.put(name, CertificateText.in(text).replaceAll("\\R", "\n"));
        });
        return new SignedFolder(folder, Collections.unmodifiableMap(certificates), List.copyOf(troubles));
    }
}
