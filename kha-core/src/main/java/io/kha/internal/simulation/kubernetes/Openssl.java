package io.kha.internal.simulation.kubernetes;

import io.kha.Secret;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.ServiceAccountKeys;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.TextDigest;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;

/** Keys and certificate requests on a host. The requests are real, so that a test can sign them; the keys are always RSA. */
public final class Openssl {
    private static final Predicate<String> SURVEYED = Pattern.compile(
                    "/etc/kubernetes/([^/]+\\.conf|pki/(sa\\.pub|kha-encryption\\.yaml|(etcd/)?[^/]+\\.(crt|key)))")
            .asMatchPredicate();

    private Openssl() {}

    /** {@code openssl pkey -pubout -in FILE}. */
    public static CommandAnswer publicKey(SimulatedHost host, List<String> argv, byte[] input) {
        if (!argv.contains("-pubout")) {
            return Defaults.unknown(argv);
        }
        var key = host.text(Flags.value(argv, "-in"));
        return key.isEmpty()
                ? Program.failed(1, "Could not open file")
                : Program.ok(ServiceAccountKeys.of(Secret.of(key)).publicKey());
    }

    /** What kha's {@code public-keys} prints. */
    public static String publicKeys(SimulatedHost host) {
        var parts = HostParts.of(host);
        var pki = parts.files.real(Trust.PKI);
        var lines = new StringBuilder();
        for (var path : Stream.of(host.below("/etc/kubernetes"), host.below(pki), List.of(Kubelet.CERTIFICATE))
                .flatMap(List::stream)
                .map(path -> path.replace(pki, Trust.PKI))
                .filter(path ->
                        path.equals(Kubelet.CERTIFICATE) ? host.file(path).exists() : SURVEYED.test(path))
                .distinct()
                .toList()) {
            var text = parts.files.followed(path);
            var pem = parts.validity.pem(path);
            lines.append(path + " digest " + TextDigest.of(text) + "\n");
            lines.append(path.endsWith(".conf") && text.contains("server") ? path + " server -\n" : "");
            lines.append(text.contains("EncryptionConfig") ? path + " encrypts -\n" : "");
            pem.certificates()
                    .forEach(it -> lines.append(
                            path + " certificate " + CertificateText.of(it).replaceAll("-----.*-----|\\s", "") + "\n"));
            pem.publicKeys().forEach(key -> lines.append(path + " public " + key + "\n"));
            pem.key().ifPresent(key -> lines.append(path + " key " + key + "\n"));
        }
        return lines.toString();
    }

    /** kha's script {@code request PATH KIND SUBJECT USES NAMES}. */
    public static void request(SimulatedHost host, List<String> arguments) {
        var key = arguments.get(0) + ".key";
        if (!host.file(key).isFile()) {
            host.write(
                    key,
                    "0600",
                    "root:root",
                    ServiceAccountKeys.make(() -> host.fleet().simulatedKey().orElseThrow())
                            .privateKey()
                            .reveal());
        }
        var text = new StringWriter().append(String.join(" ", arguments.subList(2, 5)) + "\n");
        try (var in = new PEMParser(new StringReader(host.text(key)));
                var out = new JcaPEMWriter(text)) {
            var pair = (PEMKeyPair) in.readObject();
            var extensions = new ExtensionsGenerator();
            extensions.addExtension(
                    Extension.extendedKeyUsage,
                    false,
                    new ExtendedKeyUsage(Stream.of(arguments.get(3).split(","))
                            .map(use -> KeyPurposeId.getInstance(new ASN1ObjectIdentifier(use)))
                            .toArray(KeyPurposeId[]::new)));
            if (!arguments.get(4).isEmpty()) {
                extensions.addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(Stream.of(arguments.get(4).split(","))
                                .map(name -> new GeneralName(
                                        name.startsWith("IP:") ? GeneralName.iPAddress : GeneralName.dNSName,
                                        name.substring(name.indexOf(':') + 1)))
                                .toArray(GeneralName[]::new)));
            }
            out.writeObject(new PKCS10CertificationRequestBuilder(
                            new X500Name(arguments.get(2).substring(1).replace('/', ',')), pair.getPublicKeyInfo())
                    .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                    .build(new JcaContentSignerBuilder("SHA256withRSA")
                            .build(new JcaPEMKeyConverter().getKeyPair(pair).getPrivate())));
        } catch (IOException | OperatorCreationException e) {
            throw new OpFailure(1, key + ": " + e);
        }
        host.write(arguments.get(0) + ".csr", LineEndings.toLf(text.toString()));
    }
}
