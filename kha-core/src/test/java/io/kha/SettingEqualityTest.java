package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Settings are compared by all their fields, apart from the few that they normalize. */
class SettingEqualityTest {
    private static final class Values extends Setting {
        String text = "";
        int number;
    }

    private static void same(Object one, Object other) {
        assertEquals(one, other);
        assertEquals(one.hashCode(), other.hashCode());
    }

    @Test
    void everyFieldCounts() {
        var values = new Values();
        same(new Values(), values);
        assertNotEquals(values, Setting.with(values, v -> v.text += "a"));
        assertNotEquals(values, Setting.with(values, v -> v.number++));
    }

    @Test
    void aDefaultThatIsSpelledOutIsTheSame() {
        same(Cni.bridge("10.244.0.0/16"), Cni.bridge("10.244.0.0/16").nodePrefix(24));
        same(
                DualStack.of("fd00::/56", "fd01::/112"),
                DualStack.of("fd00::/56", "fd01::/112").nodePrefix(64));
        same(Endpoint.vip("10.0.0.10"), Endpoint.vip("10.0.0.10/32").routerId(10));
        assertNotEquals(Endpoint.vip("10.0.0.10"), Endpoint.vip("10.0.0.10").routerId(11));
        same(
                Addons.none().helm(Path.of("helm")),
                Addons.none().helm(Path.of("helm").toAbsolutePath()));
    }

    @Test
    void aGatesCodeDoesNotCount() {
        var gate = Gate.code("ready", _ -> {});
        same(Gate.withoutCode("ready"), gate);
        assertTrue(gate.code().isPresent(), "comparing leaves the setting as it is");
    }
}
