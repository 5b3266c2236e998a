package io.kha.internal.recipe.etcdmember;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Host;
import io.kha.Wording;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdImageTest {
    @ParameterizedTest
    @CsvSource({
        "quay.io/coreos/etcd:v3.5.24, quay.io/coreos/etcd:v3.5.33, true",
        "quay.io/coreos/etcd:v3.5.24, quay.io/coreos/etcd:v3.6.8, false",
        "quay.io/coreos/etcd:v3.5.32, quay.io/coreos/etcd:v3.6.8, true",
        "registry:5000/etcd:3.5.33-0, registry:5000/etcd:3.6.14-0, true",
        "registry:5000/etcd:3.5, registry:5000/etcd:3.6.14, false",
        "quay.io/coreos/etcd:v3.6.10, quay.io/coreos/etcd:v3.7.1, false",
        "quay.io/coreos/etcd:v3.6.11, quay.io/coreos/etcd:v3.7.1, true",
        "quay.io/coreos/etcd:v3.4.27, quay.io/coreos/etcd:v3.5.24, true",
        "quay.io/coreos/etcd:v3.4.27, quay.io/coreos/etcd:v3.6.14, false",
        "quay.io/coreos/etcd:v3.6.14, quay.io/coreos/etcd:v3.5.33, false",
        "quay.io/coreos/etcd:latest, quay.io/coreos/etcd:v3.5.33, false"
    })
    void theNextMinorVersionFollowsSomePatchesOnly(String was, String is, boolean may) {
        var refusal = EtcdImage.refusal(Host.of("m1", "10.0.0.1"), was, is, false, Wording.JAVA);
        assertEquals(may, refusal.isEmpty(), refusal::toString);
    }

    @ParameterizedTest
    @CsvSource({"etcd:v3.6.14, etcd:v3.5.33, true", "etcd:v3.7.1, etcd:v3.5.33, false"})
    void aMemberThatIsDownMayGoOneStepBack(String was, String is, boolean may) {
        var refusal = EtcdImage.refusal(Host.of("m1", "10.0.0.1"), was, is, true, Wording.JAVA);
        assertEquals(may, refusal.isEmpty(), refusal::toString);
    }
}
