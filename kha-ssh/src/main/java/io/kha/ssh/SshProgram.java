package io.kha.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.internal.util.Home;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts OpenSSH's client, and owns its processes and the private directory of its control sockets. Thread-safe. */
final class SshProgram implements AutoCloseable {
    /** A socket's path has at most 103 bytes on macOS. Our names take up to 48, and ssh appends 17 while it binds. */
    private static final String SHORT_AND_PLAIN = "/[\\w./-]{1,37}";

    private final Map<String, String> environment;
    private final String ssh;
    private final Set<ProcessHandle> processes = ConcurrentHashMap.newKeySet();
    private final @Nullable Process cleanup;
    final Path directory;

    /** OpenSSH for Windows has no ControlMaster. */
    final boolean multiplexes;

    SshProgram(Map<String, String> environment, boolean multiplexes) throws IOException {
        this.environment = environment;
        this.multiplexes = multiplexes;
        this.ssh = find("ssh");
        var bash = multiplexes ? find("bash") : "";
        this.directory = multiplexes ? withWrapper() : Files.createTempDirectory("kha-");
        this.cleanup = multiplexes
                ? builder(List.of(bash, wrapper(), "--cleanup"))
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.DISCARD)
                        .start()
                : null;
    }

    /** Never looks into the working directory, which may have come with the definition. */
    private String find(String name) throws IOException {
        return environment.entrySet().stream()
                .filter(variable -> variable.getKey().equalsIgnoreCase("PATH"))
                .flatMap(path -> Stream.of(path.getValue().split(File.pathSeparator, -1)))
                .map(folder -> new File(folder, SystemSsh.WINDOWS ? name + ".exe" : name))
                .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
                .map(File::toString)
                .findFirst()
                .orElseThrow(() -> new IOException(name + " is not in the PATH: install it on this machine"));
    }

    private Path withWrapper() throws IOException {
        var parents = List.of(
                System.getProperty("java.io.tmpdir"),
                "/tmp",
                environment.getOrDefault("XDG_RUNTIME_DIR", ""),
                Home.expanded(Path.of("~")).toString());
        for (var parent : parents) {
            if (parent.matches(SHORT_AND_PLAIN) && Files.isWritable(Path.of(parent))) {
                var made = Files.createTempDirectory(Path.of(parent), "kha-");
                var script = made.resolve("ssh");
                try (var in = Objects.requireNonNull(SshProgram.class.getResourceAsStream("ssh.sh"))) {
                    Files.writeString(script, new String(in.readAllBytes(), UTF_8).replace("\r", ""));
                }
                if (script.toFile().setExecutable(true) && Files.isExecutable(script)) {
                    return made;
                }
                Files.delete(script);
                Files.delete(made);
            }
        }
        throw new IOException("no directory can hold its control sockets: set XDG_RUNTIME_DIR to a writable one"
                + " with a short path that is not mounted noexec");
    }

    String wrapper() {
        return directory.resolve("ssh").toString();
    }

    /** What a ProxyCommand has to run in place of ssh. */
    String forBastion() {
        return multiplexes ? wrapper() : '"' + ssh + "\" -oBatchMode=yes -oStrictHostKeyChecking=yes";
    }

    ProcessBuilder command(SshArguments arguments, String... remote) {
        var mode = arguments.options().contains("-M") ? "--master" : "--direct";
        var words = new ArrayList<>(multiplexes ? List.of(wrapper(), mode) : List.of(ssh));
        words.addAll(arguments.options());
        words.addAll(List.of("--", arguments.alias()));
        words.addAll(List.of(remote));
        if (SystemSsh.WINDOWS
                && !"false".equalsIgnoreCase(System.getProperty("jdk.lang.Process.allowAmbiguousCommands"))) {
            words.replaceAll(
                    word -> word.replaceAll("(\\\\*)\"", "$1$1\\\\\"")); // the JDK leaves inner quotes unescaped
        }
        var builder = builder(words);
        builder.environment().put("KHA_SSH_BASTION_OPTIONS", String.join("\n", arguments.bastion()));
        return builder;
    }

    private ProcessBuilder builder(List<String> words) {
        var builder = new ProcessBuilder(words);
        var variables = builder.environment();
        variables.keySet().retainAll(environment.keySet());
        environment.forEach((name, value) -> {
            if (!value.equals(System.getenv(name))) { // an inherited value keeps its bytes in any locale
                variables.put(name, value);
            }
        });
        variables.remove("KHA_SUDO_PASSWORD");
        if (multiplexes) {
            variables.put("KHA_SSH_PROGRAM", ssh);
            variables.put("PATH", directory + ":" + environment.get("PATH"));
        }
        return builder;
    }

    /** Without anybody to ask, ssh would send empty passwords, which can lock an account. */
    boolean canAsk() {
        return multiplexes && (usesAskpass(environment) || show(""));
    }

    /** A profile may set SSH_ASKPASS for every session, but ssh runs it only with a display or when forced. */
    static boolean usesAskpass(Map<String, String> environment) {
        var require = environment.getOrDefault("SSH_ASKPASS_REQUIRE", "");
        boolean named = !environment.getOrDefault("SSH_ASKPASS", "").isEmpty();
        boolean display = !environment.getOrDefault("DISPLAY", "").isEmpty();
        return named && (require.equalsIgnoreCase("force") || (display && !require.equalsIgnoreCase("never")));
    }

    /** Writes to the terminal on which ssh asks, and returns whether there is one. */
    boolean show(String text) {
        var device = new File("/dev/tty");
        if (!multiplexes || !device.exists()) {
            return false;
        }
        try (var terminal = new FileOutputStream(device)) {
            terminal.write(text.replaceAll("[\\p{Cc}&&[^\r\n]]", "?").getBytes(UTF_8));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Remembers a process and its children for {@link #close}: a ProxyCommand can outlive its ssh. */
    List<ProcessHandle> track(Process process) {
        var tree = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        processes.removeIf(each -> !each.isAlive());
        processes.addAll(tree);
        return tree;
    }

    @Override
    public void close() {
        processes.forEach(ProcessHandle::destroy);
        try {
            if (cleanup == null) {
                Files.delete(directory);
            } else {
                cleanup.getOutputStream().close();
                cleanup.waitFor(2, TimeUnit.SECONDS);
            }
        } catch (IOException _) {
            // only a temporary directory stays
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        processes.forEach(ProcessHandle::destroyForcibly);
    }
}
