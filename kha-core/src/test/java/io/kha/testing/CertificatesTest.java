package io.kha.testing;

import static io.kha.internal.pki.LeafRequest.YEAR;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Diagnostic;
import io.kha.Secret;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.LeafRequest;
import java.io.ByteArrayInputStream;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** verify says which certificates end soon or have ended, and what to do. */
class CertificatesTest {
    private static final Pattern CLIENT = Pattern.compile("client-certificate-data: \"?([A-Za-z0-9+/=]+)");
    private static final Pattern PEM = Pattern.compile("(?s)-+BEGIN CERTIFICATE.*?END CERTIFICATE-+\n");
    private static final Duration DAY = Duration.ofDays(1);
    private static final String PKI = "/etc/kubernetes/pki/";
    private static final String KUBELET = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    private final Lab lab = new Lab();
    private Instant now;
    private Issuer issuer;

    @BeforeEach
    void build() throws Exception {
        lab.apply().orThrow();
        lab.isDone();
        now = lab.fleet.clock().instant();
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        issuer = new Issuer(new SecureRandom(), generator::generateKeyPair);
    }

    /** Replaces the certificate in a file by one with the same key and names, which lives so long and has so much left. */
    private void age(String host, String path, Duration life, Duration left) {
        var text = lab.fleet.host(host).text(path);
        var embedded = CLIENT.matcher(text);
        if (embedded.find()) {
            var aged = aged(new String(Base64.getDecoder().decode(embedded.group(1)), UTF_8), path, life, left);
            write(
                    host,
                    path,
                    text.replace(embedded.group(1), Base64.getEncoder().encodeToString(aged.getBytes(UTF_8))));
        } else {
            var first = PEM.matcher(text).results().findFirst().orElseThrow().group();
            write(host, path, text.replace(first, aged(first, path, life, left)));
        }
    }

    private String aged(String certificate, String path, Duration life, Duration left) {
        var master = lab.fleet.host("ip-10-0-0-1");
        var signer = PKI + (path.contains("etcd") ? "etcd/ca" : "ca");
        var ca = CertificateAuthority.of(master.text(signer + ".crt"), Secret.of(master.text(signer + ".key")));
        return issuer.extended(
                ca,
                LeafRequest.client("a").validity(life),
                certificate,
                now.plus(left).minus(life));
    }

    private void write(String host, String path, String text) {
        lab.fleet.host(host).write(path, text);
    }

    private List<Diagnostic> findings() {
        try (var kha = lab.kha()) {
            return kha.verify(lab.cluster).findings();
        }
    }

    private Diagnostic only() {
        var findings = findings();
        assertEquals(1, findings.size(), findings::toString);
        return findings.getFirst();
    }

    @Test
    void one_that_has_time_is_no_finding() {
        age("ip-10-0-0-1", PKI + "apiserver.crt", YEAR, DAY.multipliedBy(31));
        age("ip-10-0-0-1", "/etc/kubernetes/controller-manager.conf", YEAR, DAY.multipliedBy(31));
        age("ip-10-0-0-11", KUBELET, DAY, Duration.ofHours(12));
        assertEquals(List.of(), findings());
    }

    @Test
    void one_that_ends_within_30_days_is_a_warning_with_host_file_day_and_remedy() {
        age("ip-10-0-0-2", PKI + "apiserver.crt", YEAR, DAY.multipliedBy(29));
        var f = only();
        assertEquals(Diagnostic.Severity.WARNING, f.severity());
        assertEquals("ip-10-0-0-2", f.host());
        var end = now.plus(DAY.multipliedBy(29)).truncatedTo(java.time.temporal.ChronoUnit.SECONDS);
        assertEquals("the certificate in " + PKI + "apiserver.crt expires at " + end, f.what());
        assertEquals(
                "apply the plan of kha.planRenewal(cluster). kha renews the certificate when less than 30 days are left",
                f.remedy());
    }

    @Test
    void one_that_has_ended_is_an_error() {
        age("ip-10-0-0-3", "/etc/kubernetes/scheduler.conf", YEAR, DAY.negated());
        var f = only();
        assertEquals(Diagnostic.Severity.ERROR, f.severity());
        assertTrue(f.what().startsWith("the certificate in /etc/kubernetes/scheduler.conf expired at "), f.what());
        assertTrue(f.remedy().startsWith("apply the plan of kha.planRenewal(cluster)"), f.remedy());
    }

    @Test
    void a_kubelets_is_found_behind_its_link_on_every_node() {
        var real = "/var/lib/kubelet/pki/kubelet-client-2026.pem";
        for (var host : List.of("ip-10-0-0-1", "ip-10-0-0-11")) {
            age(host, KUBELET, YEAR, DAY);
            write(host, real, lab.fleet.host(host).text(KUBELET));
            lab.fleet.host(host).link(KUBELET, real);
        }
        var findings = findings();
        assertEquals(
                List.of("ip-10-0-0-1", "ip-10-0-0-11"),
                findings.stream().map(Diagnostic::host).toList());
        assertTrue(
                findings.get(1).remedy().endsWith("apply a plan. kha gives the kubelet a new one"), findings::toString);
    }

    @Test
    void an_authority_and_etcds_own_have_remedies_of_their_own() {
        var old = issuer.authority("old", DAY.multipliedBy(3650), now.minus(DAY.multipliedBy(3640)));
        var trusted = PKI + "front-proxy-ca.crt";
        var masters = List.of("ip-10-0-0-1", "ip-10-0-0-2", "ip-10-0-0-3");
        masters.forEach(host ->
                write(host, trusted, old.certificate() + lab.fleet.host(host).text(trusted)));
        var ofCa = findings();
        assertEquals(List.of(masters), ofCa.stream().map(Diagnostic::hosts).toList());
        ofCa.forEach(it -> assertTrue(it.remedy().contains("kha.planRotation"), it::toString));

        age("ip-10-0-0-2", PKI + "etcd/server.crt", YEAR, DAY);
        age("ip-10-0-0-3", PKI + "apiserver-etcd-client.crt", YEAR, DAY);
        var renewal =
                "apply the plan of kha.planRenewal(cluster). kha renews the certificate when less than 30 days are left";
        assertEquals(
                Map.of("ip-10-0-0-2", renewal, "ip-10-0-0-3", renewal),
                findings().stream()
                        .filter(it -> !ofCa.contains(it))
                        .collect(Collectors.toMap(Diagnostic::host, Diagnostic::remedy)));
    }

    @Test
    void a_short_life_is_measured_by_its_own_length() {
        age("ip-10-0-0-11", KUBELET, DAY, Duration.ofHours(2));
        var f = only();
        assertEquals(Diagnostic.Severity.ERROR, f.severity());
        assertTrue(f.what().startsWith("the certificate in " + KUBELET + " expires at "), f.what());
    }

    @Test
    void one_that_cannot_be_read_is_one_error() {
        write("ip-10-0-0-1", PKI + "apiserver.crt", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
        var f = only();
        assertEquals(Diagnostic.Severity.ERROR, f.severity());
        assertTrue(f.what().startsWith(PKI + "apiserver.crt is damaged: it cannot be parsed"), f.what());
        assertEquals("apply a plan, which writes it again", f.remedy());
    }

    /** Clients that read the simulated kubeconfig find a certificate that the cluster's authority has signed. */
    @Test
    void the_administrators_is_valid() throws Exception {
        var master = lab.fleet.host("ip-10-0-0-1");
        var own = CLIENT.matcher(master.text("/etc/kubernetes/admin.conf"));
        assertTrue(own.find());
        var certificate = x509(Base64.getDecoder().decode(own.group(1)));
        certificate.checkValidity(Date.from(now));
        certificate.verify(x509(master.text(PKI + "ca.crt").getBytes(UTF_8)).getPublicKey());
    }

    private static X509Certificate x509(byte[] pem) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
    }

    @Test
    void it_costs_no_execution_more() {
        lab.fleet.forget();
        findings();
        assertEquals(
                Map.of("ip-10-0-0-1", 1, "ip-10-0-0-2", 1, "ip-10-0-0-3", 1, "ip-10-0-0-11", 1, "kubernetes-api", 0),
                lab.fleet.executions());
    }
}
