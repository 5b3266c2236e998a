package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.transport.CommandAnswer;
import io.kha.transport.ContainerState;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.FileState;
import io.kha.transport.ImageList;
import io.kha.transport.Op;
import io.kha.transport.PackageState;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import io.kha.transport.UnitState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/** A host as a case gives it: a bare one, but for what is said. */
final class GivenHost {
    private final Pems pems;
    private final Map<Read<?>, Object> values = new HashMap<>();
    private final Map<String, CommandAnswer> commands = new LinkedHashMap<>();
    private static final Object UNKNOWN = new Object();
    boolean silent;

    GivenHost(Host host, Pems pems) {
        this.pems = pems;
        file("/etc/machine-id", "0444", "root:root", Digests.sha256(host.name().getBytes(StandardCharsets.UTF_8)));
        file("/etc/hosts", "0644", "root:root", "127.0.0.1 localhost\n");
        command("uname -m", "x86_64\n");
        command("id -u", "0\n");
        command("date +%s", Pems.NOW.getEpochSecond() + "\n");
        command(
                "df -Pk *",
                "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/vda1 40000000 4000000 36000000 10% /\n");
        command("cat /proc/swaps", "Filename Type Size Used Priority\n");
        command("cat /proc/filesystems", "nodev\tproc\n\text4\n");
        command("ip -4 route show *", "");
        command("ip -6 route show *", "");
    }

    private void command(String argv, String out) {
        commands.put(argv, new CommandAnswer(0, out, ""));
    }

    private void file(String path, String mode, String owner, String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        for (var depth : Read.Depth.values()) {
            values.put(
                    new Read.File(path, depth),
                    new FileState(
                            FileState.Kind.FILE,
                            mode,
                            owner,
                            bytes.length,
                            Digests.sha256(bytes),
                            depth == Read.Depth.TEXT ? text : null,
                            depth == Read.Depth.SECRET ? Secret.of(bytes) : null));
        }
    }

    /** What it answers from now on. */
    void values(Map<Read<?>, Object> answers) {
        values.putAll(answers);
    }

    /** What was done to it, as far as it is known. */
    void made(List<Op> ops, Map<Read<?>, Object> made) {
        values(made);
        for (var op : ops) {
            if (op instanceof Op.WriteFile w && !(w.content() instanceof Content.Local)) {
                file(w.path(), w.mode(), w.owner(), new String(w.content().inline(), StandardCharsets.UTF_8));
            }
        }
    }

    /** Changes what is said, and leaves the rest. */
    void say(JsonNode said) {
        said.properties().forEach(part -> {
            var node = part.getValue();
            switch (part.getKey()) {
                case "silent" -> silent = node.asBoolean();
                case "files" -> node.properties().forEach(f -> file(f.getKey(), f.getValue()));
                case "units" ->
                    node.properties().forEach(u -> unit(u.getKey(), u.getValue().asString()));
                case "packages" ->
                    node.properties().forEach(p -> {
                        var words = p.getValue().asString().split(" ");
                        values.put(
                                new Read.Package(p.getKey()),
                                new PackageState(words[0], words[words.length - 1].equals("held")));
                    });
                case "sysctls" ->
                    node.properties()
                            .forEach(s -> values.put(
                                    new Read.Sysctl(s.getKey()), s.getValue().asString()));
                case "commands" -> node.properties().forEach(c -> answer(c.getKey(), c.getValue()));
                case "containers" -> node.properties().forEach(c -> container(c.getKey(), c.getValue()));
                case "images" -> {
                    var names = StreamSupport.stream(node.spliterator(), false)
                            .map(JsonNode::asString)
                            .collect(java.util.stream.Collectors.toSet());
                    for (var engine : io.kha.transport.Engine.values()) {
                        values.put(
                                new Read.Images(engine),
                                node.asString("").equals("unknown") ? UNKNOWN : new ImageList(true, names));
                    }
                }
                case "runs" ->
                    node.properties().forEach(r -> {
                        var words =
                                List.of(r.getValue().asString().split(" ")); // RUNNING kubeadm init .., DONE 1, LOST
                        var status = RunState.Status.valueOf(words.get(0));
                        var argv = words.subList(1, words.size());
                        var begun = new Op.Exec(argv, null, r.getKey(), Duration.ZERO, Map.of());
                        var exit = status == RunState.Status.DONE ? Integer.parseInt(words.get(1)) : -1;
                        values.put(new Read.Run(r.getKey()), new RunState(status, begun.intent(), exit, ""));
                    });
                default -> throw new IllegalArgumentException("a host has no " + part.getKey());
            }
        });
    }

    private void file(String path, JsonNode node) {
        if (node.asString("").equals("absent")) {
            for (var depth : Read.Depth.values()) {
                values.put(new Read.File(path, depth), FileState.ABSENT);
            }
            return;
        }
        if (node.asString("").equals("folder")) {
            values.put(
                    Read.file(path), new FileState(FileState.Kind.DIRECTORY, "0700", "root:root", 0, "", null, null));
            return;
        }
        if (node.has("sha256")) {
            values.put(
                    Read.file(path),
                    new FileState(
                            FileState.Kind.FILE,
                            node.path("mode").asString("0644"),
                            "root:root",
                            1,
                            node.get("sha256").asString(),
                            null,
                            null));
            return;
        }
        var was = (FileState) answer(Read.text(path));
        file(
                path,
                node.path("mode").asString(was.isFile() ? was.mode() : "0644"),
                node.path("owner").asString("root:root"),
                text(node, was.text() == null ? "" : was.text()));
    }

    private String text(JsonNode node, String was) {
        if (node.has("ca")) {
            return pems.authority(node.get("ca").asString()).certificate();
        }
        if (node.has("ca-key")) {
            return pems.authority(node.get("ca-key").asString()).key().revealText();
        }
        return node.isString() ? node.asString() : node.path("text").asString(was);
    }

    private void unit(String name, String words) {
        var state = (UnitState) answer(new Read.Unit(name));
        for (var word : words.split(" ")) {
            state = switch (word) {
                case "absent" -> UnitState.ABSENT;
                case "enabled", "disabled", "masked", "masked-runtime", "static" ->
                    new UnitState(true, word, state.active(), state.digest(), state.needsReload());
                case "stale" -> new UnitState(true, state.enabled(), state.active(), state.digest(), true);
                default ->
                    word.startsWith("config=")
                            ? new UnitState(true, state.enabled(), state.active(), word.substring(7), false)
                            : new UnitState(true, state.enabled(), word, state.digest(), state.needsReload());
            };
        }
        values.put(new Read.Unit(name), state);
    }

    private void answer(String argv, JsonNode node) {
        values.keySet().removeIf(r -> r instanceof Read.Command c && matches(argv, c));
        commands.put(
                argv,
                node.isString()
                        ? new CommandAnswer(0, node.asString(), "")
                        : new CommandAnswer(
                                node.path("exit").asInt(),
                                node.path("out").asString(),
                                node.path("err").asString()));
    }

    private void container(String name, JsonNode node) {
        var was = (ContainerState) answer(new Read.Container(name));
        var labels = new HashMap<>(was.labels());
        node.path("labels")
                .properties()
                .forEach(l -> labels.put(l.getKey(), l.getValue().asString()));
        values.put(
                new Read.Container(name),
                new ContainerState(
                        true, node.path("running").asBoolean(true), labels, was.command(), was.environment()));
    }

    private static boolean matches(String pattern, Read.Command command) {
        var asked = command.argv(); // the script around what asks for etcd's health is left out
        var argv = String.join(" ", asked.subList(asked.indexOf("etcd-health") + 1, asked.size()));
        int any = pattern.indexOf('*');
        return any < 0
                ? argv.equals(pattern)
                : argv.startsWith(pattern.substring(0, any)) && argv.endsWith(pattern.substring(any + 1));
    }

    /** What it answers; null when it does not. */
    Object answer(Read<?> read) {
        var value = values.get(read);
        if (value != null) {
            return value == UNKNOWN ? null : value;
        }
        if (read.equals(Neighbours.READ)) {
            return new CommandAnswer(0, "", "");
        }
        if (read.equals(HostFiles.READ)) {
            var texts = new HashMap<String, String>();
            values.forEach((r, v) -> {
                if (r instanceof Read.File f && v instanceof FileState s && s.exists() && s.text() != null) {
                    texts.put(f.path(), s.text());
                }
            });
            return new CommandAnswer(0, HostFiles.answer(texts), "");
        }
        if (read.equals(Read.passing("ls", "-1", "/etc/cni/net.d"))) {
            var names = new TreeSet<String>();
            values.forEach((r, v) -> {
                if (r instanceof Read.File f
                        && f.path().startsWith("/etc/cni/net.d/")
                        && v instanceof FileState s
                        && s.exists()) {
                    names.add(f.path().replaceFirst(".*/", ""));
                }
            });
            return new CommandAnswer(0, String.join("\n", names), "");
        }
        if (read instanceof Read.Command c) {
            CommandAnswer found = new CommandAnswer(127, "", c.argv().getFirst() + ": not found");
            for (var entry : commands.entrySet()) {
                found = matches(entry.getKey(), c) ? entry.getValue() : found;
            }
            return found;
        }
        return switch (read) {
            case Read.File _ -> FileState.ABSENT;
            case Read.Unit _ -> UnitState.ABSENT;
            case Read.Package _ -> PackageState.ABSENT;
            case Read.Certificates _, Read.Sysctl _ -> "";
            case Read.Images _ -> new ImageList(true, java.util.Set.of());
            case Read.Container _ -> ContainerState.ABSENT;
            case Read.Run _ -> RunState.ABSENT;
            default -> throw new IllegalArgumentException("not a read of a host: " + read);
        };
    }
}
