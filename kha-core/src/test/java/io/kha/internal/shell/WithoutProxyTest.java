package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which commands see the proxy of a host's environment. */
class WithoutProxyTest {
    @ParameterizedTest
    @CsvSource({
        "kubectl, none",
        "/usr/local/bin/etcdctl, none",
        "x=$(kubeadm version), none",
        "curl, theirs",
        "https://example.org/bin/kubectl, theirs"
    })
    void onlyThoseThatAskTheClusterLoseIt(String word, String seen) throws IOException {
        var command = WithoutProxy.of(List.of("sh", "-c", "echo ${https_proxy:-none}", word));
        assertEquals(List.of(seen, "status 0"), Functions.said("https_proxy=theirs " + Words.quote(command)));
    }
}
