package io.kha.internal.recipe.components;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.util.YamlTrees;
import java.util.Optional;
import java.util.Random;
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
    void anyValueCanBeSetAndRemoved() {
        var random = new Random(1);
        for (int i = 0; i < 300; i++) {
            var value = new StringBuilder();
            random.ints(random.nextInt(8), 0, 14).forEach(at -> value.append("a: #\"'\\$[,{-\n&".charAt(at)));
            var text = with(with(MANIFEST, "a.b", "old"), "a.b", value.toString());
            assertEquals(
                    "--a.b=" + value,
                    YamlTrees.ifReadable(text)
                            .getFirst()
                            .at("/spec/containers/0/command/1")
                            .asString());
            assertEquals(Optional.of(MANIFEST), StaticPods.withoutFlag(text, "a.b"));
        }
    }

    @Test
    void aFoldedFlagGoesWhole() {
        var folded = MANIFEST.replace("- etcd\n", "- etcd\n    - --a=long\n      words\n");
        assertEquals(Optional.of(MANIFEST), StaticPods.withoutFlag(folded, "a"));
    }

    @Test
    void aCommandOnOneLineIsNotEdited() {
        assertEquals(Optional.empty(), StaticPods.withFlag("command: [etcd, --quota=1]\n", "etcd", "quota", "2"));
    }
}
