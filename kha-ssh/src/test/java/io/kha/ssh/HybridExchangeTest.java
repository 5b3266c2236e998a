package io.kha.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.transport.TransportException.Kind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Hosts that speak no other key exchange than those which withstand a quantum computer. */
@Timeout(240)
class HybridExchangeTest extends WithSshd {
    @Test
    void a_bouncy_castle_that_lacks_the_algorithm_is_named() {
        var named = new NtruPrimeExchange.Named("sntrup761x25519-sha512", () -> {
            throw new NoClassDefFoundError("org/bouncycastle/pqc/crypto/ntruprime/SNTRUPrimeKEMExtractor");
        });

        var said = assertThrows(IllegalStateException.class, named::create).getMessage();

        assertTrue(said.startsWith("sntrup761x25519-sha512 needs a newer bcprov-jdk18on"), said);
    }

    @Tag("slow")
    @Test
    void hosts_are_reached_that_offer_nothing_else() throws Exception {
        List<String> known = Sshd.run(0, "ssh", "-Q", "kex").lines().toList();
        for (String name : List.of("mlkem768x25519-sha256", "sntrup761x25519-sha512@openssh.com")) {
            if (known.contains(name)) { // the first is there from OpenSSH 9.9 on
                try (var sshd = Sshd.start(folder, "KexAlgorithms " + name)) {
                    Ssh ssh = sshd.ssh();
                    for (int i = 0; i < 5; i++) { // the secret begins with a bit that is set, or with a zero
                        ssh.reach(sshd.host()).close();
                    }
                    assertEquals(Sshd.ME, whoami(ssh, sshd.host()));
                    assertTrue(sshd.log().contains("kex: algorithm: " + name));
                }
            }
        }
    }

    @Tag("slow")
    @Test
    void certificates_are_checked() throws Exception {
        Path ca = Sshd.key(folder, "ca", "ed25519", "");
        Path key = Sshd.key(folder, "host_ed25519", "ed25519", "");
        for (String name : List.of(Sshd.ADDRESS, "other")) {
            Sshd.run(0, "ssh-keygen", "-q", "-s", "" + ca, "-I", "it", "-h", "-n", name, key + ".pub");
            try (var sshd = Sshd.start(
                    folder,
                    "KexAlgorithms sntrup761x25519-sha512@openssh.com",
                    "HostCertificate " + key + "-cert.pub")) {
                Ssh ssh = sshd.ssh().knownHosts(sshd.knownHosts("@cert-authority * {ca}"));
                if (name.equals(Sshd.ADDRESS)) {
                    assertEquals(Sshd.ME, whoami(ssh, sshd.host()));
                } else {
                    var e = refused(Kind.HOST_KEY, ssh, sshd.host());
                    assertTrue(e.getMessage().contains("KeyExchange certificate check failed"), e.getMessage());
                }
            }
        }
    }
}
