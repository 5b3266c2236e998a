import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;

/** TrustStore STORE CERTIFICATE..: writes a runtime's cacerts, for bin/runtime. keytool would need a call for each certificate. */
final class TrustStore {
    public static void main(String[] args) throws Exception {
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (int i = 1; i < args.length; i++) {
            var file = Path.of(args[i]);
            try (var in = Files.newInputStream(file)) {
                store.setCertificateEntry(
                        file.getFileName().toString(),
                        CertificateFactory.getInstance("X.509").generateCertificate(in));
            }
        }
        try (var out = Files.newOutputStream(Path.of(args[0]))) {
            store.store(out, "changeit".toCharArray());
        }
    }
}
