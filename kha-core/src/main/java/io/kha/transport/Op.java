package io.kha.transport;

import io.kha.Gate;
import io.kha.Host;
import io.kha.internal.model.CommandText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a host or on the Kubernetes API, as data. Immutable.
 *
 * <p>Operations can be repeated: executing one twice has the same effect as executing it once. Only {@link Exec} depends on its program.
 *
 * <p>A step or a transport may rebuild one of kha's operations. If it copies all record components, including the
 * {@code notes} of a command or a wait, the copy keeps the original's retries and its effects in the plan.
 */
public sealed interface Op {

    /** The operation in one line, for plans, logs and errors. Contains no secrets. */
    default String describe() {
        return switch (this) {
            case WriteFile file -> "write " + file.path + " " + file.mode;
            case MakeDirectory directory -> "mkdir " + directory.path + " " + directory.mode;
            case Remove(var path) -> "remove " + path;
            case Unit(var name, var action) ->
                "systemd: " + action.name().toLowerCase(Locale.ROOT).replace('_', '-') + " " + name;
            case Sysctl(var key, var value) -> "sysctl " + key + "=" + value;
            case LoadModule(var name) -> "modprobe " + name;
            case Install install -> install.inWords();
            case Exec exec -> CommandText.of(exec.argv, exec.input instanceof Content.Text(var text) ? text : "");
            case Await wait -> "wait until " + wait.what;
            case Api request -> request.what;
            case LoadImages load -> "load " + String.join(", ", load.names);
            case RunContainer(var spec) -> "docker run " + spec.name() + " " + spec.image();
            case AwaitGate wait -> wait.inWords();
            case AwaitCondition wait -> "wait until " + wait.what;
        };
    }

    /** Returns whether the operation changes anything. Waits do not. */
    default boolean changes() {
        return !(this instanceof Await || this instanceof AwaitGate || this instanceof AwaitCondition);
    }

    /**
     * The content that is sent with the operation: a file, a program's input, the body of a request or an archive; null if there is none.
     */
    default @Nullable Content content() {
        return switch (this) {
            case Exec exec -> exec.input;
            case Api request -> request.body;
            case LoadImages load -> load.archive;
            default -> null;
        };
    }

    /** The time after which the operation is stopped and has failed. */
    default Duration timeout() {
        return switch (this) {
            // 200 kB/s is slow enough for any link worth installing over.
            case WriteFile file -> Duration.ofSeconds(60 + file.content.size() / 200_000);
            case LoadImages load -> Duration.ofSeconds(120 + load.archive.size() / 200_000);
            case RunContainer _ -> Duration.ofMinutes(3);
            case Unit _ -> Duration.ofMinutes(2);
            case Install _ -> Duration.ofMinutes(15);
            case Exec exec -> exec.limit;
            case Await wait -> wait.deadline;
            case AwaitCondition wait -> wait.deadline;
            case AwaitGate wait -> wait.gate.timeout();
            default -> Duration.ofSeconds(60);
        };
    }

    /** What kha has attached to one of its own commands or waits. Pass it on in a copy of the operation. Transports get no notes. */
    default List<Note> notes() {
        return List.of();
    }

    /** A fact about an operation that only kha reads, such as the components that a command waits for. */
    interface Note {}

    /**
     * Writes a file. The host never has half a file: the content is written next to its place, with mode and owner, and then renamed.
     * Missing directories are created with mode 0755. Replaces a file or a link, but not a directory.
     */
    record WriteFile(String path, String mode, String owner, Content content) implements Op {
        public WriteFile {
            if (!path.startsWith("/")) {
                throw new IllegalArgumentException("a path must be absolute: " + path);
            }
            if (!mode.matches("0[0-7]{3}")) {
                throw new IllegalArgumentException("a mode must have the form 0644: " + mode);
            }
            Objects.requireNonNull(content);
        }
    }

    /** Creates a directory and its parents, and sets the directory's mode and owner. */
    record MakeDirectory(String path, String mode, String owner) implements Op {}

    /** Removes a file or a link. Fails for a directory. */
    record Remove(String path) implements Op {}

    /** Starts, stops, enables or otherwise changes a systemd unit. */
    record Unit(String name, Action action) implements Op {
        /**
         * What to do with the unit. {@link #RELOAD} is systemd's {@code daemon-reload}, which reloads all units; the name is only shown.
         */
        public enum Action {
            RELOAD,
            ENABLE,
            DISABLE,
            START,
            /** Starts the unit without waiting until it runs ({@code --no-block}). */
            START_NO_WAIT,
            STOP,
            RESTART,
            RESTART_NO_WAIT,
            MASK,
            UNMASK
        }
    }

    /** Sets a kernel setting until the next reboot. To keep it, also write a file in {@code /etc/sysctl.d}. */
    record Sysctl(String key, String value) implements Op {}

    /** Loads a kernel module until the next reboot. To keep it, also write a file in {@code /etc/modules-load.d}. */
    record LoadModule(String name) implements Op {}

    /**
     * Installs packages without starting their services. Waits while another apt runs on the host.
     *
     * @param versions the versions by package name; {@code "*"} for the version that the repositories prefer
     * @param hold whether upgrades shall leave the packages alone
     * @param source for apt, the sources file whose package lists are downloaded first; empty to use the lists on the host, and to download
     *     all lists only if they do not suffice. For dnf and yum, the file whose repositories are asked first, or {@link #RPM}
     */
    record Install(Map<String, String> versions, boolean hold, String source) implements Op {
        /** The source for hosts with dnf or yum: all repositories of the host. dnf holds no versions; repositories exclude packages. */
        public static final String RPM = "/etc/yum.repos.d";

        public Install {
            versions = java.util.Collections.unmodifiableMap(new java.util.TreeMap<>(versions));
        }

        /** Uses the package lists on the host. */
        public Install(Map<String, String> versions, boolean hold) {
            this(versions, hold, "");
        }

        /** Returns whether dnf or yum installs the packages, not apt. */
        public boolean usesRpm() {
            return source.startsWith(RPM);
        }

        private String inWords() {
            var packages = versions.entrySet().stream()
                    .map(e ->
                            e.getValue().equals("*") ? e.getKey() : e.getKey() + (usesRpm() ? "-" : "=") + e.getValue())
                    .collect(Collectors.joining(" "));
            return usesRpm()
                    ? "dnf install " + packages
                    : "apt install " + packages + (hold ? " (held)" : "")
                            + (source.isEmpty() ? "" : ", after apt update of " + source);
        }
    }

    /** Loads images from an archive in Docker's format, which is streamed from this machine. */
    record LoadImages(Engine engine, Content.Local archive, List<String> names) implements Op {
        public LoadImages {
            names = List.copyOf(names);
        }
    }

    /** Runs a Docker container in the host's network. Replaces a container of the same name. */
    record RunContainer(ContainerSpec spec) implements Op {}

    /**
     * Runs a program.
     *
     * @param argv the program and its arguments; must not contain secrets
     * @param input the program's standard input; null for none
     * @param run an id to run the program detached from the connection, as a temporary systemd unit; null to run it attached. Executing the
     *     same id again joins a program that is still running and does not start a second one. The host keeps the intent, output and
     *     result, even after a reboot; read them with {@link Read.Run}
     * @param limit the time after which the program is stopped
     * @param makes the answers that reads will have afterwards: a value, or {@link Unsettled} if only the execution will tell
     * @param joins whether the run was seen running. If the same command has ended meanwhile, its result is used, and the command does not
     *     start again
     * @param whole the arguments of the command of which this one does a part. A plan that shows the whole command also covers this one,
     *     and so does one that shows the whole without some arguments that this one lacks too
     * @param notes see {@link Op#notes()}
     */
    record Exec(
            List<String> argv,
            @Nullable Content input,
            @Nullable String run,
            Duration limit,
            Map<Read<?>, Object> makes,
            boolean joins,
            List<String> whole,
            List<Note> notes)
            implements Op {
        public Exec {
            argv = List.copyOf(argv);
            whole = List.copyOf(whole);
            notes = List.copyOf(notes);
            makes = Map.copyOf(makes);
            if (joins && run == null) {
                throw new IllegalArgumentException("only a detached run can be joined; set an id (run)");
            }
        }

        /** Creates an operation whose run was not seen running. */
        public Exec(
                List<String> argv,
                @Nullable Content input,
                @Nullable String run,
                Duration limit,
                Map<Read<?>, Object> makes) {
            this(argv, input, run, limit, makes, false, argv, List.of());
        }

        /** Returns an operation that runs a program attached and without input, and stops it after the limit. It declares no effects. */
        public static Exec of(Duration limit, String... argv) {
            return new Exec(List.of(argv), null, null, limit, Map.of());
        }

        /** Returns this operation for a run that was seen running. */
        public Exec joining() {
            return new Exec(argv, input, run, limit, makes, true, whole, notes);
        }

        /** Returns this operation as a part of another one. */
        public Exec partOf(Exec other) {
            return new Exec(argv, input, run, limit, makes, joins, other.argv, notes);
        }

        /** Returns the command of which this one does a part; this command itself if there is none. */
        public Exec asWhole() {
            return new Exec(whole, input, run, limit, makes, joins, whole, notes);
        }

        /**
         * The digest of the command and its input, which a detached run leaves on the host ({@link RunState#intent()}). This is the SHA-256
         * of each argument followed by a zero byte, then of the input's own digest in hex if there is input.
         */
        public String intent() {
            var text = new StringBuilder();
            argv.forEach(a -> text.append(a).append('\0'));
            if (input != null) {
                text.append(input.sha256());
            }
            return Digests.sha256(text.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8));
        }
    }

    /** Marks an answer that only the execution will tell. */
    enum Unsettled {
        UNSETTLED
    }

    /**
     * Waits until a command that changes nothing succeeds (exit status 0).
     *
     * @param what the condition in words, such as "etcd has a quorum"
     * @param condition the command
     * @param deadline the time after which the wait fails; the failure contains the last answer
     * @param interval the time between two attempts
     * @param notes see {@link Op#notes()}
     */
    record Await(String what, List<String> condition, Duration deadline, Duration interval, List<Note> notes)
            implements Op {
        public Await {
            condition = List.copyOf(condition);
            notes = List.copyOf(notes);
        }

        /** Creates a wait without notes. */
        public Await(String what, List<String> condition, Duration deadline, Duration interval) {
            this(what, condition, deadline, interval, List.of());
        }
    }

    /**
     * Waits until one of the definition's gates has passed for a node. kha runs the gate itself, so no transport gets this operation.
     *
     * @param gate the gate
     * @param afterReturn whether the node has been drained and is back; false before the drain
     * @param index the gate's position in its list, which tells equal gates apart
     * @param node the node, if the step does not run there
     */
    record AwaitGate(Gate gate, boolean afterReturn, int index, Optional<Host> node) implements Op {
        private String inWords() {
            var name = node.map(Host::name).orElse("the node");
            return "wait until " + gate + " has passed, "
                    + (afterReturn ? "after " + name + "'s return" : "before the drain");
        }
    }

    /**
     * A request that changes something in the Kubernetes API.
     *
     * @param what the request in words, for the plan: "apply DaemonSet kube-flannel/kube-flannel"
     * @param method {@code POST}, {@code PUT}, {@code PATCH} or {@code DELETE}
     * @param path the path with its query
     * @param contentType the type of the body; for a PATCH, the kind of patch
     * @param body the body, as JSON or YAML
     * @param makes the answers that reads will have afterwards, as for {@link Exec}
     */
    record Api(String what, String method, String path, String contentType, Content body, Map<Read<?>, Object> makes)
            implements Op {
        public Api {
            makes = Map.copyOf(makes);
        }
    }

    /**
     * Waits until objects in the Kubernetes API have a condition ({@code status.conditions}) that is {@code True}. Also waits for named
     * objects that do not exist yet. Objects that are being deleted only count if they are named. kha reads the list again afterwards.
     *
     * @param what the condition in words, such as "4 nodes are Ready"
     * @param path the path of the list: {@code /api/v1/nodes}; or a URL ({@code http://192.168.60.81:30080/}) that has to answer, whatever
     *     the condition
     * @param names the names of objects that must have the condition
     * @param atLeast if not 0, the list must have at least this many objects, and all of them must have the condition
     * @param condition the type of the condition: {@code Ready}; or one of kha's own, which begin with {@code io.kha/}
     * @param deadline the time after which the wait fails; the failure contains the last state of each object without the condition
     * @param interval the time between two requests
     * @param excused the nodes that are out for repair. A wait for a rollout does not wait for pods that need one of them
     */
    record AwaitCondition(
            String what,
            String path,
            List<String> names,
            int atLeast,
            String condition,
            Duration deadline,
            Duration interval,
            List<String> excused)
            implements Op {
        public AwaitCondition {
            names = List.copyOf(names);
            excused = List.copyOf(excused);
        }

        /** Creates a wait that excuses no node. */
        public AwaitCondition(
                String what,
                String path,
                List<String> names,
                int atLeast,
                String condition,
                Duration deadline,
                Duration interval) {
            this(what, path, names, atLeast, condition, deadline, interval, List.of());
        }
    }
}
