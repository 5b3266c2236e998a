package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kubeadm.Component;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.recipe.binaries.UnitCertificates;
import io.kha.internal.render.DigestDropIn;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.util.Matches;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Further admission plugins do not replace NodeRestriction. */
class AdmissionPluginsTest {
    private static final String ENABLE = "enable-admission-plugins";
    private static final String BOTH = "NodeRestriction,AlwaysPullImages";
    private static final String STORED = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";
    private static final UnitProgram APISERVER = UnitProgram.APISERVER;

    private static String file(CrossingSite site) {
        return site.layout == Layout.BINARIES ? APISERVER.unitPath() : HandEdit.manifest("kube-apiserver");
    }

    private static void apply(CrossingSite site, Map<String, String> flags) {
        site.edit(c -> c.kubeadm(
                k -> k.withoutExtraArgs(Component.APISERVER, List.of(ENABLE)).extraArgs(Component.APISERVER, flags)));
        try (var kha = Built.kha(site.fleet)) {
            assertEquals(List.of(), Converged.to(kha, site.definition).destroys());
        }
    }

    private static void assertEnabled(String plugins, CrossingSite site) {
        for (var master : site.definition.masters()) {
            var text = site.fleet.host(master.name()).text(file(site));
            assertEquals(
                    List.of(plugins),
                    Matches.of(Pattern.compile(ENABLE + "=([\\w,]*)"), text).toList());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"INIT", "BINARIES"})
    @TakesTurns
    void onlyDisablingItRemovesNodeRestriction(Layout layout) {
        var site = CrossingSite.running(layout);
        apply(site, Map.of(ENABLE, "AlwaysPullImages"));
        assertEnabled(BOTH, site);
        apply(site, Map.of(ENABLE, "PodNodeSelector", "disable-admission-plugins", "NodeRestriction"));
        assertEnabled("PodNodeSelector", site);
        apply(site, Map.of("disable-admission-plugins", "NodeRestriction"));
        assertEnabled("", site);
    }

    @ParameterizedTest
    @EnumSource(names = {"INIT", "BINARIES"})
    @TakesTurns
    void anExistingClusterGetsItWithItsNextUpgrade(Layout layout) {
        var site = CrossingSite.running(layout);
        apply(site, Map.of(ENABLE, "AlwaysPullImages"));
        asAnEarlierKhaLeftIt(site);
        assertEnabled("AlwaysPullImages", site);
        try (var kha = Built.kha(site.fleet)) {
            assertTrue(kha.plan(site.definition).isEmpty());
            assertEquals(List.of(), kha.verify(site.definition).findings());
            assertEquals(
                    List.of(),
                    Converged.to(kha, layout.upgraded(site.definition, CrossingSite.PROGRAMS, 1))
                            .destroys());
        }
        assertEnabled(BOTH, site);
    }

    private static void asAnEarlierKhaLeftIt(CrossingSite site) {
        for (var master : site.definition.masters()) {
            var host = site.fleet.host(master.name());
            var uses = UnitCertificates.of(APISERVER, master, site.definition).stream()
                    .map(leaf -> host.file(leaf.certificate()).sha256())
                    .toList();
            var before = digest(host, file(site), uses);
            replace(host, file(site), BOTH, "AlwaysPullImages");
            if (site.layout == Layout.BINARIES) {
                replace(host, DigestDropIn.path(APISERVER.unit()), before, digest(host, file(site), uses));
                HostParts.of(host).units.reload();
                HostParts.of(host).units.restart(APISERVER.unit(), false);
            }
        }
        var stored = site.fleet.ask("GET", STORED, "", "");
        if (stored.found()) {
            site.fleet.ask("PUT", STORED, "application/json", stored.body().replace(BOTH, "AlwaysPullImages"));
        }
    }

    private static String digest(SimulatedHost host, String path, List<String> uses) {
        return new Service(APISERVER.unit(), Map.of(path, host.text(path)), List.of(), uses).digest();
    }

    private static void replace(SimulatedHost host, String path, String old, String now) {
        var file = host.file(path);
        var text = host.text(path).replace(old, now);
        host.write(path, file.mode(), file.owner(), text.getBytes(StandardCharsets.UTF_8));
    }
}
