package io.kha.internal.definition;

import static io.kha.internal.definition.ForeignKeysTest.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.InvalidClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TotalsTest {
    @Test
    void hostsAddUpAcrossPools() {
        var problems = ForeignKeysTest.problems(ONE + "pools:\n" + "- {name: p, hosts: ['w[1:5000]']}\n".repeat(200));

        assertEquals(1, problems.size());
        assertTrue(problems.getFirst().toString().contains("pools[2].hosts[0]: the definition lists more than 12000"));
    }

    @Test
    void valuesAddUpAcrossFiles(@TempDir Path directory) throws IOException {
        for (var name : new String[] {"a", "b", "c"}) {
            Files.writeString(
                    directory.resolve(name), "x-a: &a [" + "1,".repeat(1000) + "]\nx-b: [" + "*a,".repeat(110) + "]");
        }
        var file = Files.writeString(directory.resolve("cluster.yaml"), ONE + "extends: [a, b, c]");

        var problems = assertThrows(InvalidClusterException.class, () -> Definition.read(file))
                .problems();

        assertEquals(1, problems.size());
        assertTrue(problems.getFirst().what().contains("more than 200000 values"));
    }
}
