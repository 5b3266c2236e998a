package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Version;
import io.kha.fixtures.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Programs of this machine that judge what was rendered. A test that needs one which is not there is skipped and says so. */
public final class Tool {
    private final Path program;
    private final Map<String, String> environment;

    private Tool(Path program) {
        this(program, Map.of());
    }

    private Tool(Path program, Map<String, String> environment) {
        this.program = program;
        this.environment = environment;
    }

    Tool with(String variable, String value) {
        return new Tool(program, Map.of(variable, value));
    }

    /** One of the machine's own programs. */
    public static Tool of(String name) {
        return new Tool(Needs.program(name));
    }

    /** The versions of Kubernetes that the lab's cache has, the newest last. */
    static List<Version> releases() throws IOException {
        if (!Files.isDirectory(cache())) {
            return List.of();
        }
        try (var folders = Files.list(cache())) {
            return folders.filter(folder -> Files.isExecutable(folder.resolve("kubeadm")))
                    .map(folder -> folder.getFileName().toString())
                    .filter(name -> name.matches("v1\\.\\d+\\.\\d+"))
                    .map(name -> Version.parse(name.substring(1)))
                    .sorted()
                    .toList();
        }
    }

    /** The kubeadm of one of the {@link #releases}. */
    static Tool kubeadm(Version version) {
        return new Tool(cache().resolve("v" + version).resolve("kubeadm"));
    }

    private static Path cache() {
        var set = System.getenv("KHA_LAB_CACHE");
        return (set != null ? Path.of(set) : Path.of(System.getProperty("user.home"), ".cache", "kha-lab"))
                .resolve("kubernetes");
    }

    /** The program's file, without links. */
    Path file() throws IOException {
        return program.toRealPath();
    }

    record Ran(int exit, String output) {}

    Ran run(String... arguments) {
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        try {
            var builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().putAll(environment);
            var process = builder.start();
            process.getOutputStream().close();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Ran(process.waitFor(), output);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public String accepts(String... arguments) {
        var ran = run(arguments);
        assertEquals(0, ran.exit(), ran.output());
        return ran.output();
    }
}
