package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts in bin refuse an old JDK or Maven in one sentence, and run the JDK that Maven builds with. */
class BuildToolsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            25+36         | 3.10.0     | runs /path/bin/java
            26.0.1+8      | 4.0.0-rc-5 | runs /path/bin/java
            24.0.2+12     | 3.10.0     | kha: /path/bin/java is Java 24, which is too old: install JDK 25 or later, and set JAVA_HOME to it
            1.8.0_402-b06 | 3.10.0     | kha: /path/bin/java is Java 8, which is too old: install JDK 25 or later, and set JAVA_HOME to it
            25+36         | 3.9.16     | kha: /path/bin/mvn is Maven 3.9.16, which is too old: install Maven 3.10 or later, and put its bin directory first on the PATH
            """)
    void versions(String java, String maven, String expected) throws IOException {
        jdk("path", java);
        program("path/bin/mvn", "echo 'Apache Maven " + maven + " (4234abd)'");
        assertEquals(expected, check(""));
    }

    @Test
    void javaHomeCountsBeforeThePath() throws IOException {
        jdk("path", "17.0.15+6");
        program("path/bin/mvn", "echo 'Apache Maven 3.10.0'");
        assertEquals("runs /new/bin/java", check(jdk("new", "25+36")));
        jdk("path", "25+36");
        assertEquals(
                "kha: /old/bin/java is Java 21, which is too old: install JDK 25 or later, and set JAVA_HOME to it",
                check(jdk("old", "21.0.7+6")));
        assertEquals(
                "kha: JAVA_HOME is /none, which has no bin/javac: set it to JDK 25 or later, or unset it",
                check(directory + "/none"));
    }

    private String jdk(String name, String version) throws IOException {
        program(name + "/bin/java", "echo 'openjdk full version \"" + version + "\"' >&2");
        program(name + "/bin/javac", "");
        return directory.resolve(name).toString();
    }

    private void program(String name, String script) throws IOException {
        var file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String check(String javaHome) throws IOException {
        var bash = new ProcessBuilder(
                "bash", "-euo", "pipefail", "-c", ". ../bin/lib.sh; have_java; echo runs $(command -v java)");
        var path = directory + "/path/bin:" + System.getenv("PATH");
        bash.environment().putAll(Map.of("PATH", path, "JAVA_HOME", javaHome, "SUDO_USER", ""));
        try (var said = bash.redirectErrorStream(true).start().getInputStream()) {
            return new String(said.readAllBytes(), UTF_8).strip().replace(directory.toString(), "");
        }
    }
}
