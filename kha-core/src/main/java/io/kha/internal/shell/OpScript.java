package io.kha.internal.shell;

import io.kha.internal.handover.Handover;
import io.kha.internal.handover.Share;
import io.kha.internal.util.Lists;
import io.kha.transport.ContainerSpec;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds operations to a script. */
final class OpScript {
    /**
     * Unpacks an archive first: ctr before containerd 2.0 cannot load compressed archives, nor can docker before 25.0 with containerd's
     * store.
     */
    private static final String UNCOMPRESSED = "gzip -dc | \"$@\"";

    /** From containerd 2.0 on, ctr would use the transfer service, which is slower. Before 1.7 it has neither that nor the flag. */
    private static final String IMPORT =
            "case $(ctr images import --help) in *' --local '*) set -- --local ;; esac; exec ctr -n k8s.io images import \"$@\" -";

    private final Script script;
    private final Set<String> included = new HashSet<>();
    private final @Nullable Share share;
    private int index;

    /** @param share null if the controller sends every file */
    OpScript(Script script, long epoch, @Nullable Share share) {
        this.script = script;
        this.share = share;
        script.include("ops").line("E=" + epoch);
    }

    /** Adds operations. Consecutive small files become one call. */
    void add(List<Op> ops) {
        var files = new SmallFiles();
        int restart = -1;
        for (int at = 0; at < ops.size(); at++) {
            Op op = ops.get(at);
            if (op instanceof Op.WriteFile w && files.take(w)) {
                continue;
            }
            flush(files);
            files = new SmallFiles();
            int start = OpOrder.restart(ops, at);
            if (start > at && restart < at) {
                script.line("outage=next");
            }
            restart = Math.max(restart, start);
            for (var later : OpOrder.mayStillRun(ops, at)) {
                var run = Names.run(Objects.requireNonNull(later.run()));
                script.call("behind", Integer.toString(index), run, later.intent(), Names.seconds(later.timeout()));
            }
            if (is(op, Op.Unit.Action.RELOAD) && at + 1 < ops.size() && is(ops.get(at + 1), Op.Unit.Action.ENABLE)) {
                call(op, null, "true"); // `systemctl enable` ends with a reload, and each takes long
            } else if (!(op instanceof Op.WriteFile w && files.take(w))) {
                add(op);
            }
            if (at == restart) {
                script.line("outage=").line("stoppable");
            }
        }
        flush(files);
    }

    private static boolean is(Op op, Op.Unit.Action action) {
        return op instanceof Op.Unit unit && unit.action() == action;
    }

    private void flush(SmallFiles files) {
        if (files.count() > 0) {
            call(files.count(), files.timeout(), files.words());
        }
    }

    private void add(Op op) {
        switch (op) {
            case Op.WriteFile(var path, var mode, var owner, var content) ->
                call(op, send(content), "put", path, mode, owner, size(content), content.sha256());
            case Op.MakeDirectory(var path, var mode, var owner) -> call(op, null, "folder", path, mode, owner);
            case Op.Remove(var path) -> call(op, null, "remove", path);
            case Op.Unit unit -> unit(unit);
            case Op.Sysctl(var key, var value) -> call(op, null, "setting", Names.sysctl(key), value);
            case Op.LoadModule(var name) -> call(op, null, "run", "-", "modprobe", "--", name);
            case Op.Install install -> install(install);
            case Op.LoadImages load -> call(op, load.archive(), words("load", size(load.archive()), loader(load)));
            case Op.RunContainer(var spec) -> call(op, null, words("container", spec.name(), container(spec)));
            case Op.Exec exec -> exec(exec);
            case Op.Await wait ->
                call(op, null, words("poll", Names.exactSeconds(wait.interval()), WithoutProxy.of(wait.condition())));
            case Op.Api _, Op.AwaitCondition _, Op.AwaitGate _ ->
                throw new IllegalArgumentException("a host's shell cannot do this operation: " + op.describe());
        }
    }

    private void exec(Op.Exec e) {
        Content input = e.input() == null ? null : send(e.input());
        String size = input == null ? "-" : size(input);
        if (e.run() == null) {
            call(e, input, words("run", size, WithoutProxy.of(e.argv())));
        } else {
            String wrapper = "set -- " + Words.quote(WithoutProxy.of(e.argv())) + "\n" + Script.text("run");
            call(e, input, "detach", Names.run(e.run()), e.intent(), size, wrapper, e.joins() ? "join" : "");
        }
    }

    private void call(Op op, @Nullable Content payload, String... words) {
        call(op, payload, List.of(words));
    }

    private void call(Op op, @Nullable Content payload, List<String> words) {
        if (payload != null && share != null && share.covers(op)) {
            handed(op, payload, words, share);
            return;
        }
        call(1, op.timeout(), words);
        if (payload != null) {
            script.send(new ScriptInput.Part(payload, op, null));
        }
    }

    private void handed(Op op, Content file, List<String> words, Share its) {
        if (included.add("handover")) {
            script.include("handover")
                    .line("HP=" + Handover.PORT + " HA="
                            + Words.quote(its.host().address()));
        }
        script.call(
                "handed",
                words(size(file), file.sha256(), Integer.toString(index++), Names.seconds(op.timeout()), words));
        script.send(new ScriptInput.Part(file, op, its));
    }

    private void call(int operations, Duration timeout, List<String> words) {
        script.call("op", words(Integer.toString(index), Names.seconds(timeout), words));
        index += operations;
    }

    private static Content send(Content content) {
        if (!content.known()) {
            throw new IllegalArgumentException("the operation's content is not known yet: " + content);
        }
        return content;
    }

    private static String size(Content content) {
        return Long.toString(content.size());
    }

    private static List<String> words(String first, String second, List<String> rest) {
        return Lists.concat(List.of(first, second), rest);
    }

    private static List<String> words(String a, String b, String c, String d, List<String> rest) {
        return words(a, b, words(c, d, rest));
    }

    private void unit(Op.Unit u) {
        switch (u.action()) {
            case START_NO_WAIT, RESTART_NO_WAIT -> call(u, null, words("begin", u.name(), systemctl(u)));
            case START, STOP, RESTART -> call(u, null, words("job", u.name(), systemctl(u)));
            case UNMASK -> call(u, null, "unmask", Names.unit(u.name()));
            case RELOAD, ENABLE, DISABLE, MASK -> call(u, null, words("run", "-", systemctl(u)));
        }
    }

    static List<String> systemctl(Op.Unit u) {
        String name = Names.unit(u.name());
        return switch (u.action()) {
            case RELOAD -> List.of("systemctl", "daemon-reload");
            case START_NO_WAIT -> List.of("systemctl", "start", "--no-block", "--", name);
            case RESTART_NO_WAIT -> List.of("systemctl", "restart", "--no-block", "--", name);
            case ENABLE, DISABLE, START, STOP, RESTART, MASK, UNMASK ->
                List.of("systemctl", u.action().name().toLowerCase(Locale.ROOT), "--", name);
        };
    }

    private void install(Op.Install i) {
        var file = i.usesRpm() ? "rpm" : "apt";
        if (included.add(file)) {
            script.include("install").include(file);
        }
        var names =
                String.join(" ", i.versions().keySet().stream().map(Names::pack).toList());
        var noted = List.of("installing", names, i.usesRpm() ? "nevras" : "debs");
        if (i.usesRpm()) {
            call(i, null, Lists.concat(noted, words("rpms", i.source(), packages(i.versions(), "-"))));
        } else {
            var all = new ArrayList<>(List.of(i.source().isEmpty() ? "-" : i.source()));
            all.addAll(packages(i.versions(), "="));
            call(i, null, Lists.concat(noted, words("packages", i.hold() ? "hold" : "unhold", all)));
        }
    }

    private static List<String> packages(Map<String, String> versions, String separator) {
        return versions.entrySet().stream()
                .map(p -> Names.pack(p.getKey())
                        + (p.getValue().equals("*") ? "" : separator + Names.version(p.getValue())))
                .toList();
    }

    private static List<String> loader(Op.LoadImages images) {
        var loader = switch (images.engine()) {
            case DOCKER -> List.of("docker", "load", "--quiet");
            case CONTAINERD -> List.of("/bin/sh", "-c", IMPORT);
        };
        return isCompressed(images.archive().path()) ? words("/bin/sh", "-c", UNCOMPRESSED, "load", loader) : loader;
    }

    /** Looks at the first bytes of an archive. If the file is missing, sending it reports that. */
    private static boolean isCompressed(Path archive) {
        try (var in = Files.newInputStream(archive)) {
            return in.read() == 0x1f && in.read() == 0x8b;
        } catch (IOException _) {
            return false;
        }
    }

    private static List<String> container(ContainerSpec spec) {
        var words = new ArrayList<>(List.of(spec.image(), "--network", "host", "--restart", "always"));
        spec.labels().forEach((k, v) -> words.addAll(List.of("--label", k + "=" + v)));
        spec.mounts().forEach((k, v) -> words.addAll(List.of("--volume", k + ":" + v)));
        words.addAll(List.of("--", spec.image()));
        words.addAll(spec.command());
        return words;
    }
}
