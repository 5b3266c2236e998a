package io.kha.internal.definition;

import static org.junit.jupiter.api.Assertions.*;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.HttpProxy;
import io.kha.Secret;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.step.Inventory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The download proxy is in neither a saved plan's digest nor the history. */
class DownloadProxyFormTest {
    private static final HttpProxy PROXY = HttpProxy.at("http://proxy.test:3128");

    private static Cluster cluster(String more) {
        return Definition.parse(
                "name: a\nkubernetes: 1.36.2\nmasters: [10.0.0.1]\nnetwork: {bridge: 10.244.0.0/16}\n" + more);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "downloads: {}",
                "programs: present\ndownloads: {}",
                "downloads: {sites: {github.com: 'https://m.test'}, versions: {etcd: 3.6.13}}",
                "system: {proxy: 'http://hosts.test:3128'}"
            })
    void aProxyChangesNeither(String more) {
        var plain = cluster(more);
        var form = NormalForm.of(plain, Inventory.EMPTY);
        for (var proxy :
                List.of(PROXY, PROXY.user("me").password(Secret.of("hidden")).noProxy("a.test"))) {
            var behind =
                    plain.with(c -> c.downloads(d -> d.proxy(proxy)).downloadEnvironment(Map.of("HTTPS_PROXY", "p:1")));
            assertEquals(NormalForm.digest(plain), NormalForm.digest(behind));
            assertEquals(form, NormalForm.of(behind, Inventory.EMPTY));
            var earlier = NormalForm.yaml(ClusterParts.draft(behind), Sources.NONE);
            assertTrue(earlier.contains("proxy.test"));
            assertTrue(
                    new NormalForm(earlier, Map.of(), Map.of()).withoutProxy().matches(form));
        }
        var recorded = Definition.parse(form.yaml());
        assertEquals(plain.downloads(), recorded.downloads());
        assertEquals(plain.system(), recorded.system());
    }

    @Test
    void aDigestOfAnEarlierReleaseStillFits() {
        var saved = "b5272d7b4075e2dd72b52f31a48f6069f637ac56a0d8119e91f3d9c55e4476a8";
        assertTrue(NormalForm.isDigestOf(saved, cluster("downloads: {proxy: 'http://proxy.test:3128'}")));
        assertFalse(NormalForm.isDigestOf(saved, cluster("downloads: {mirror: 'https://m.test'}")));
    }
}
