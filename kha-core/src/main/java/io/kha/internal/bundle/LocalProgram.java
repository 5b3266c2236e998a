package io.kha.internal.bundle;

import io.kha.internal.inventory.Elf;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A program that this machine runs in a temporary folder, without the user's environment: it finds no kubeconfig and no plugin. */
record LocalProgram(Path file, Path folder) {
    /** What Windows needs, and the authorities that this machine trusts. */
    private static final String KEPT = "(?i)SystemRoot|SSL_CERT_FILE|SSL_CERT_DIR";

    private static final int MINUTES = 5;
    private static final int LARGEST = 64 << 20;

    /** What a run has printed; if it has failed, its error. */
    record Result(boolean ok, String text) {}

    /** The first of the files that runs here with these arguments. Those for hosts run only on Linux with their processor. */
    static Optional<LocalProgram> first(List<Path> files, Path folder, String... arguments)
            throws IOException, InterruptedException {
        for (var file : files) {
            if (Elf.mayRunHere(file)) {
                var program = new LocalProgram(executable(file, folder), folder);
                if (program.run(List.of(arguments)).ok()) {
                    return Optional.of(program);
                }
            }
        }
        return Optional.empty();
    }

    private static Path executable(Path file, Path folder) throws IOException {
        if (Files.isExecutable(file)) {
            return file.toAbsolutePath();
        }
        var copy = Files.copy(file, Files.createTempFile(folder, "program", ""), StandardCopyOption.REPLACE_EXISTING);
        copy.toFile().setExecutable(true); // if it cannot be, it does not run
        return copy;
    }

    Result run(List<String> arguments) throws IOException, InterruptedException {
        return run(arguments, Map.of());
    }

    Result run(List<String> arguments, Map<String, String> variables) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(file.toString()));
        command.addAll(arguments);
        var out = Files.createTempFile(folder, "out", "");
        var err = Files.createTempFile(folder, "err", "");
        var builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        var environment = builder.environment();
        environment.keySet().removeIf(name -> !name.matches(KEPT));
        List.of("HOME", "APPDATA", "TEMP", "TMP", "TMPDIR").forEach(name -> environment.put(name, folder.toString()));
        environment.putAll(variables);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return new Result(false, String.valueOf(e.getMessage()));
        }
        try {
            process.getOutputStream().close();
            if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                return new Result(false, "it did not end within " + MINUTES + " minutes");
            }
        } finally {
            process.destroyForcibly();
        }
        return process.exitValue() == 0 ? new Result(true, text(out)) : new Result(false, error(text(err)));
    }

    private static String error(String text) {
        int at = text.indexOf("Error: ");
        var said = SecretRule.masked(text.substring(Math.max(0, at))).strip().replaceAll("\\s+", " ");
        return said.isEmpty() ? "it has failed" : Shown.visible(said.substring(0, Math.min(said.length(), 500)));
    }

    private static String text(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(LARGEST), StandardCharsets.UTF_8);
        }
    }
}
