package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Wording;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Failures of apt and dnf that have a remedy of their own. */
class PackageRemediesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            The following signatures were invalid: EXPKEYSIG 234654DA9A296436 | has expired
            because: The primary key is not live because: Expired on 2026-12-29T01:33:12Z | has expired
            Certificate 234654DA9A296436 invalid: certificate is not alive | has expired
            the public key is not available: NO_PUBKEY 234654DA9A296436 | a key that the host lacks
            Signature Packet v3 is not considered secure since 2026-02-01T00:00:00Z | Programs.archive(..)
            No match for argument: kernel-modules-extra-6.12.0-55.12.1.el10_0.x86_64 | reboot
            No match for argument: kubeadm-1.36.9-* | repositories answer
            """)
    void theRemedyFitsWhatWasSaid(String said, String remedy) {
        var cluster = new Bench().cluster;
        var install = new Op.Install(Map.of("kubeadm", ""), false, "");
        var remedies =
                FailureRemedies.of(cluster.host("m1"), install, new OpResult(100, "", said), Cause.NONE, cluster);
        assertTrue(remedies.text(Wording.JAVA).contains(remedy), remedies.text(Wording.JAVA));
    }
}
