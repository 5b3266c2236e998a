package io.kha.transport;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Something that can be read from a host without changing it. Equal reads are sent only once, however many steps need the answer. Immutable
 * and thread-safe.
 *
 * @param <A> the type of the answer
 */
public sealed interface Read<A> {

    /** What is read of a file: its state and digest only, also its text, or also its bytes as a secret that no output shows. */
    enum Depth {
        DIGEST,
        TEXT,
        SECRET
    }

    /**
     * The state of a file, directory or link. Symbolic links are not followed. For a file of {@link #LIMIT} bytes or more, the answer has the
     * size and digest, but no content.
     */
    record File(String path, Depth depth) implements Read<FileState> {
        /** The content of a file is only read if the file has fewer bytes than this: 1 MiB. */
        public static final int LIMIT = 1 << 20;

        public File {
            requireAbsolute(path);
            Objects.requireNonNull(depth);
        }
    }

    /**
     * The certificates in a file, in PEM form, one after the other. These are its PEM blocks, and the {@code client-certificate-data} of a
     * kubeconfig. Other content, such as keys, stays on the host. Symbolic links are followed. The answer is empty if the file does not
     * exist or has no certificates.
     */
    record Certificates(String path) implements Read<String> {
        public Certificates {
            requireAbsolute(path);
        }
    }

    /** The state of a systemd unit. The name includes the suffix ({@code kubelet.service}). */
    record Unit(String name) implements Read<UnitState> {}

    /** The state of a package of the distribution (dpkg). */
    @SuppressWarnings("JavaLangClash") // always written as Read.Package
    record Package(String name) implements Read<PackageState> {}

    /** The value of a kernel setting, such as {@code net.ipv4.ip_forward}; empty if the kernel does not have the setting. */
    record Sysctl(String key) implements Read<String> {}

    /** The names of the images that a container runtime holds. There is no answer if the runtime is installed but does not run. */
    record Images(Engine engine) implements Read<ImageList> {}

    /** The state of a Docker container. */
    record Container(String name) implements Read<ContainerState> {}

    /** The state of a command that was started detached (see {@link Op.Exec#run()}). */
    record Run(String id) implements Read<RunState> {}

    /**
     * The answer of a command that changes nothing. The command runs without a shell and without input. Output after 256 KiB is cut off.
     *
     * @param argv the program and its arguments
     * @param timeout the time after which the command is stopped ({@link CommandAnswer#NO_TIME})
     * @param passing whether the output changes by itself, like a time or a state of health. If so, only the exit status decides whether a
     *     saved plan still matches the host
     */
    record Command(List<String> argv, Duration timeout, boolean passing) implements Read<CommandAnswer> {
        public Command(List<String> argv, Duration timeout) {
            this(argv, timeout, false);
        }

        public Command {
            argv = List.copyOf(argv);
            if (argv.isEmpty()) {
                throw new IllegalArgumentException("argv is empty; a command needs at least a program");
            }
        }
    }

    /**
     * The answer of the Kubernetes API to a GET request. For a path ({@code /api/v1/nodes}), the request goes to any address of the API
     * that answers. For a URL ({@code https://192.168.60.80:8443/readyz}), it only goes to that address; if nothing answers there, the
     * answer has status 0 and the reason as its body. A URL with {@code http} is for programs in the cluster; they get no credentials.
     *
     * @param path the path or URL, with its query
     * @param dryRun a patch to send instead of the GET, which the API answers without storing it; null for a GET. The path must then end
     *     in {@code dryRun=All}
     */
    record Api(String path, @Nullable Patch dryRun) implements Read<ApiAnswer> {
        public Api {
            if (dryRun != null && !path.matches(".*\\?(.*&)?dryRun=All")) {
                throw new IllegalArgumentException("the query of a dry run must end in dryRun=All: " + path);
            }
        }

        /** Creates a GET request. */
        public Api(String path) {
            this(path, null);
        }

        /** Leaves out the patch, which may contain secrets. */
        @Override
        public String toString() {
            return "Api[path=" + path + "]";
        }
    }

    /** The body of a PATCH request, with its content type. */
    record Patch(String contentType, String body) {}

    /** Reads the state and digest of a file. */
    static File file(String path) {
        return new File(path, Depth.DIGEST);
    }

    /** Reads a file with its text (UTF-8). */
    static File text(String path) {
        return new File(path, Depth.TEXT);
    }

    /** Reads a file with its content as a secret. */
    static File secret(String path) {
        return new File(path, Depth.SECRET);
    }

    /** Runs a command that changes nothing, for at most 20 seconds. */
    static Command command(String... argv) {
        return new Command(List.of(argv), Duration.ofSeconds(20));
    }

    /** Runs a command that changes nothing and whose output changes by itself (see {@link Command#passing()}), for at most 20 seconds. */
    static Command passing(String... argv) {
        return new Command(List.of(argv), Duration.ofSeconds(20), true);
    }

    private static void requireAbsolute(String path) {
        boolean good = path.startsWith("/");
        for (int i = 0; good && i < path.length(); i++) {
            good = path.charAt(i) >= ' ' && path.charAt(i) != 127;
        }
        if (!good) {
            throw new IllegalArgumentException("a path must be absolute and without control characters: " + path);
        }
    }
}
