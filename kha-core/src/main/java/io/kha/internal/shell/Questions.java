package io.kha.internal.shell;

import io.kha.internal.model.ReadName;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The reads of a batch, grouped by kind, so that each kind needs only one program. Immutable. */
final class Questions {
    private static final int COMMANDS_AT_ONCE = 4;
    private static final int BRIEF_SECONDS = 5;

    /**
     * Programs and scripts that usually answer at once. They run under one limit first, and each under its own only if they meet that.
     */
    private static final Set<String> BRIEF =
            Set.of(("apt-config cat containerd date df grep id ip ls modprobe runc systemctl uname"
                            + " host-routes kubeconfig-fields kubelet-process neighbours running-pods")
                    .split(" "));

    private final String state;
    private final Set<Read<?>> reads;

    /**
     * Creates the questions.
     *
     * @param state the folder of kha's state on the host
     */
    Questions(List<Read<?>> reads, String state) {
        this.reads = new LinkedHashSet<>(reads);
        this.state = state;
    }

    /** The reads of one kind, in order. */
    <R extends Read<?>> List<R> of(Class<R> kind) {
        return reads.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The reads of an engine's images, or none. */
    List<Read.Images> images(Engine engine) {
        return of(Read.Images.class).stream().filter(i -> i.engine() == engine).toList();
    }

    /** The units to ask for: those of unit reads, then those of runs. */
    List<String> units() {
        var names = new LinkedHashSet<String>();
        of(Read.Unit.class).forEach(u -> names.add(Names.unit(u.name())));
        of(Read.Run.class).forEach(r -> names.add(Names.runUnit(r.id())));
        return List.copyOf(names);
    }

    /** The path under which the kernel shows a setting. */
    static String path(Read.Sysctl setting) {
        return "/proc/sys/" + Names.sysctl(setting.key());
    }

    /** Whether the reads need a temporary folder. Most plans for an unchanged cluster do not. */
    boolean needFolder() {
        return !items().isEmpty() || !of(Read.Certificates.class).isEmpty();
    }

    /** A file whose content is printed: the read it belongs to, which part of the answer it is, and the shell word for its path. */
    record Item(Read<?> read, String part, String word) {}

    /** The files whose content is printed, in order. */
    List<Item> items() {
        var items = new ArrayList<Item>();
        int k = 0;
        for (var command : of(Read.Command.class)) {
            for (String part : List.of("r", "o", "e")) {
                items.add(new Item(command, part, "\"$W/c" + k + "." + part + "\""));
            }
            k++;
        }
        for (var file : of(Read.File.class)) {
            if (file.depth() != Read.Depth.DIGEST) {
                items.add(new Item(file, "text", Words.quote(file.path())));
            }
        }
        k = 0;
        for (var run : of(Read.Run.class)) {
            for (String part : List.of("intent", "result")) {
                items.add(new Item(run, part, Words.quote(folder(run) + "/" + part)));
            }
            items.add(new Item(run, "tail", "\"$W/t" + k++ + "\""));
        }
        return items;
    }

    private List<String> paths() {
        return of(Read.File.class).stream().map(Read.File::path).distinct().toList();
    }

    /** Has a script that writes note the digests of the programs that it is about to read. */
    void remember(Script script) {
        var programs = paths().stream()
                .filter(path -> path.contains("/bin/") || path.contains("/sbin/"))
                .toList();
        if (!programs.isEmpty()) {
            script.include("remember").call("remember", programs);
        }
    }

    /** Adds the questions to a script. */
    void ask(Script script) {
        if (reads.isEmpty()) {
            return;
        }
        script.include("reads");
        List<Read.Command> commands = of(Read.Command.class);
        var brief = commands.stream().filter(Questions::isBrief).toList();
        var jobs = new ArrayList<String>();
        var again = new ArrayList<String>();
        var together = new StringBuilder();
        for (int k = 0; k < commands.size(); k++) {
            var command = commands.get(k);
            var words = Words.quote(WithoutProxy.of(command.argv()));
            var job = "command_ " + k + " " + Names.seconds(command.timeout()) + " " + words;
            if (brief.size() > 1 && brief.contains(command)) {
                together.append("q " + k + " " + words + "\n");
                again.add(job);
            } else {
                jobs.add(job);
            }
        }
        if (!again.isEmpty()) {
            jobs.addFirst("together " + BRIEF_SECONDS + " " + Words.quote(together.toString()));
        }
        start(script, jobs);
        List<String> paths = paths();
        call(script, "stats", paths);
        call(script, "digests", paths);
        call(
                script,
                "settings",
                of(Read.Sysctl.class).stream().map(Questions::path).distinct().toList());
        call(
                script,
                "certificates",
                of(Read.Certificates.class).stream()
                        .map(Read.Certificates::path)
                        .toList());
        call(script, "units", units());
        call(
                script,
                "installed",
                of(Read.Package.class).stream().map(p -> Names.pack(p.name())).toList());
        if (!images(Engine.DOCKER).isEmpty()) {
            script.line("ask images-docker within docker images --format '{{.Repository}}:{{.Tag}}'");
        }
        if (!images(Engine.CONTAINERD).isEmpty()) {
            script.line("ask images-containerd within ctr -n k8s.io images ls -q");
        }
        call(
                script,
                "containers",
                of(Read.Container.class).stream().map(Read.Container::name).toList());
        int k = 0;
        for (var run : of(Read.Run.class)) {
            String output = Words.quote(folder(run) + "/output");
            script.line("[ ! -f " + output + " ] || tail -c 4096 " + output + " >\"$W/t" + k++ + "\"");
        }
        if (!again.isEmpty()) {
            script.line("wait").line("answered || {");
            start(script, again);
            script.line("}");
        }
        List<Item> items = items();
        if (!items.isEmpty()) {
            script.line("wait");
            script.line("contents " + items.stream().map(Item::word).collect(Collectors.joining(" ")));
        }
        if (!paths.isEmpty()) {
            script.line("vanished");
        }
    }

    private static boolean isBrief(Read.Command command) {
        return BRIEF.contains(ReadName.words(command.argv()).getFirst())
                && command.timeout().toSeconds() >= BRIEF_SECONDS;
    }

    /** Deals the jobs out to background queues, so that a slow one holds up only its own queue, and no read of a file. */
    private static void start(Script script, List<String> jobs) {
        for (int first = 0; first < Math.min(COMMANDS_AT_ONCE, jobs.size()); first++) {
            script.line("{");
            for (int k = first; k < jobs.size(); k += COMMANDS_AT_ONCE) {
                script.line(jobs.get(k));
            }
            script.line("} &");
        }
    }

    private String folder(Read.Run run) {
        return state + "/runs/" + Names.run(run.id());
    }

    private static void call(Script script, String function, List<String> arguments) {
        if (!arguments.isEmpty()) {
            script.call(function, arguments);
        }
    }
}
