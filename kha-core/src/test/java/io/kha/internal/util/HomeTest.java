package io.kha.internal.util;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.SshLogin;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomeTest {
    public static void main(String[] args) {
        System.out.print(SshLogin.defaults().key(Path.of("~/key")).key().orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"?, /from/variable/key", "/from/passwd, /from/passwd/key"})
    void theVariableCountsOnlyIfTheJdkKnowsNoHome(String property, String expected) throws IOException {
        var java = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Duser.home=" + property,
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + System.getProperty("jdk.module.path", ""),
                HomeTest.class.getName());
        java.environment().put("HOME", "/from/variable");
        try (var out = java.start().getInputStream()) {
            assertEquals(expected, new String(out.readAllBytes(), UTF_8));
        }
    }
}
