package io.kha.internal.recipe.components;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class StaticPodsTest {
    private static final String MANIFEST = """
            # Edited by hand.
            metadata:
              labels:
                component: etcd
            spec:
              containers:
              - command:
                - etcd
                - --data-dir=/var/lib/etcd
                name: etcd
            """;

    private static String with(String manifest, String flag, String value) {
        return StaticPods.withFlag(manifest, "etcd", flag, value).orElseThrow();
    }

    @Test
    void aNewFlagFollowsTheProgram() {
        assertEquals(MANIFEST.replace("- etcd\n", "- etcd\n    - --quota=1\n"), with(MANIFEST, "quota", "1"));
    }

    @Test
    void aFlagIsReplacedWhereItStandsAndItsValueStaysText() {
        var quoted = MANIFEST.replace("--data-dir=/var/lib/etcd", "\"--data-dir=/var/lib/etcd\"");
        assertEquals(MANIFEST.replace("/var/lib/etcd", "/$1\\&"), with(quoted, "data-dir", "/$1\\&"));
    }

    @Test
    void theTextIsTheSameAfterARestart() {
        var once = with(MANIFEST, "quota", "1");
        var restarted = once.replace("component: etcd\n", "component: etcd\n    io.kha/restarted: \"17\"\n");
        assertEquals(once, with(restarted, "quota", "1"));
    }

    @Test
    void aCommandOnOneLineIsNotEdited() {
        assertEquals(Optional.empty(), StaticPods.withFlag("command: [etcd, --quota=1]\n", "etcd", "quota", "2"));
    }
}
