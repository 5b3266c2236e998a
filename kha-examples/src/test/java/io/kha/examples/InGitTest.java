package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InGitTest {
    @Test
    void example_givesTheDiffOfItsGuide(@TempDir Path folder) throws IOException {
        var diff =
                Files.readString(Path.of("../docs/guides/java/extending.md")).replaceAll("(?s).*```diff\n|```.*", "");
        var file = Files.writeString(folder.resolve("cluster.yaml"), without("+", diff));
        InGit.upgradeAndGrow(file);
        assertEquals(without("-", diff), Files.readString(file));
    }

    private static String without(String sign, String diff) {
        return diff.lines()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }
}
