package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.ContainerdSettings;
import io.kha.Hostile;
import io.kha.InvalidClusterException;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** containerd's settings go into TOML without escapes, so their checks must refuse all that would need one. */
class ContainerdTextTest {
    private static final Set<String> STEPS = Set.of("runtime/ready");

    @Test
    @Tag("slow")
    void textArrivesInTheFileAsItIs_orIsRefused() throws Exception {
        var sinks = new Sinks();
        var places = Place.all().stream()
                .filter(place -> place.part().type() == ContainerdSettings.class)
                .toList();
        assertEquals(4, places.size());
        var texts = Hostile.texts("/canary").stream()
                .filter(text -> text.matches("(?s)[/a]."))
                .toList(); // InjectionTest has all
        for (var place : places) {
            var harmless = place.name().matches(".*(root|value)") ? "/var/lib/benign" : "benign";
            var before = sinks.of(place.cluster("containerd", harmless), STEPS);
            assertTrue(Sinks.has(before, harmless), place::name);
            for (var text : texts) {
                try {
                    var cluster = place.cluster("containerd", text);
                    assertTrue(text.strip().matches("[\\w/.@+-]+"), text);
                    assertEquals(Sinks.replaced(before, harmless, text.strip()), sinks.of(cluster, STEPS), text);
                } catch (InvalidClusterException e) {
                    assertTrue(
                            e.problems().stream().anyMatch(p -> p.where().startsWith("system.containerd")),
                            e::getMessage);
                }
            }
        }
    }
}
