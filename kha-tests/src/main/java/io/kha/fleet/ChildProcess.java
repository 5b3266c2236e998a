package io.kha.fleet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A JVM with this class path and these -XX options, which ends when its parent ends. */
final class ChildProcess implements AutoCloseable {
    private final Process process;
    private final Path log;
    private @Nullable Long greeting;

    ChildProcess(Path log, List<String> options, Class<?> main, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:-UsePerfData",
                "-Xlog:disable",
                "-Xlog:all=error:stderr",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                System.getProperty("java.class.path")));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-XX:"))
                .forEach(command::add);
        command.addAll(options);
        command.add(main.getName());
        command.addAll(List.of(arguments));
        this.log = log;
        this.process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    /** The child's side: prints a number when it is ready, answers {@link #liveHeap}, and exits at the end of its input. */
    static void serve(long greeting) {
        System.out.println(greeting);
        try {
            while (System.in.read() >= 0) {
                System.gc();
                System.out.println(ManagementFactory.getMemoryPoolMXBeans().stream()
                        .map(pool -> Optional.ofNullable(pool.getCollectionUsage()))
                        .flatMap(Optional::stream)
                        .mapToLong(usage -> usage.getUsed())
                        .sum());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.exit(0);
    }

    /** Waits until the child is ready. */
    long greeting() throws IOException {
        if (greeting == null) {
            greeting = read();
        }
        return greeting;
    }

    private long read() throws IOException {
        var line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException("process " + pid() + " has ended: see " + log);
        }
        return Long.parseLong(line);
    }

    /** The bytes in use after a full collection. */
    long liveHeap() throws IOException {
        greeting();
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        return read();
    }

    long pid() {
        return process.pid();
    }

    Duration cpu() {
        return process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new IllegalStateException("process " + pid() + " has ended: see " + log));
    }

    /** Kills the process, as {@code kill -9} does. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
