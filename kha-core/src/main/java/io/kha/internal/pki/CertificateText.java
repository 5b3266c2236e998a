package io.kha.internal.pki;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the certificates in a text. */
public final class CertificateText {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN CERTIFICATE-----\\s[^-]*-----END CERTIFICATE-----");
    private static final Pattern DATA = Pattern.compile("(?m)^ *client-certificate-data: *\"?([^\\s\"]+)\"? *$");

    private CertificateText() {}

    /** Returns the PEM blocks of certificates, also from a kubeconfig's {@code client-certificate-data}; never a key. */
    public static String in(String text) {
        var found = new StringBuilder();
        blocks(text, found);
        DATA.matcher(text).results().forEach(m -> {
            try {
                blocks(new String(Base64.getDecoder().decode(m.group(1)), StandardCharsets.ISO_8859_1), found);
            } catch (IllegalArgumentException _) {
                found.append("client-certificate-data is not base64\n");
            }
        });
        return found.toString();
    }

    /**
     * Reads certificates in PEM, in the order of the text. Blank text has none.
     *
     * @throws BadPemException if a certificate is damaged
     */
    public static List<X509Certificate> read(String pem) {
        return pem.isBlank() ? List.of() : Certificates.read(pem);
    }

    /** The certificates of a file of CAs, without its other blocks and its damaged ones. */
    public static List<X509Certificate> readable(String text) {
        return decoded(PemText.base64(text, "CERTIFICATE"));
    }

    /** The same from the base64 of each block. */
    public static List<X509Certificate> decoded(Stream<String> blocks) {
        return blocks.flatMap(it -> Certificates.decoded(it).stream()).toList();
    }

    public static String of(X509Certificate certificate) {
        return Certificates.write(certificate);
    }

    private static void blocks(String text, StringBuilder found) {
        BLOCK.matcher(text).results().forEach(m -> found.append(m.group()).append('\n'));
    }
}
