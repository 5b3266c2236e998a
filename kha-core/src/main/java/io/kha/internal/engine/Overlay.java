package io.kha.internal.engine;

import io.kha.ContainerRuntime;
import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.render.DigestDropIn;
import io.kha.internal.step.CommandNote;
import io.kha.internal.util.Lists;
import io.kha.transport.CommandAnswer;
import io.kha.transport.ContainerState;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.ImageList;
import io.kha.transport.Op;
import io.kha.transport.PackageState;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import io.kha.transport.UnitState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The answers that reads will have after planned operations, on top of the hosts' current answers. */
final class Overlay {
    private static final Pattern DIGEST = Pattern.compile("KHA_CONFIG=([0-9a-f]+)");

    private final Facts facts;
    private final Map<Host, Map<Read<?>, Object>> laid = new HashMap<>();

    /** Lists of the API that programs on hosts change, whatever is selected from them; "/" stands for all objects. */
    private final Set<String> lists = new HashSet<>();

    private final Set<Host> wiped = new HashSet<>();

    private @Nullable Overlay adopted;

    Overlay(Facts facts) {
        this.facts = facts;
    }

    /** The part that counts as there before the plan; null unless the plan adopts nodes. */
    @Nullable
    Overlay adopted() {
        return adopted;
    }

    /** Adds these operations to that part. */
    void adopt(Host host, List<Op> ops) {
        var part = adopted != null ? adopted : new Overlay(facts);
        part.adopted = part;
        ops.forEach(op -> part.lay(host, op));
        adopted = part;
    }

    /** The planned answer to a read: a value, {@code UNSETTLED}, or null if no operation affects the read. */
    @Nullable
    Object get(Host host, Read<?> read) {
        if (read instanceof Read.Api api
                && (lists.contains("/") || lists.contains(api.path().replaceFirst("\\?.*", "")))) {
            return Op.Unsettled.UNSETTLED;
        }
        return made(laid.getOrDefault(host, Map.of()).get(read), read);
    }

    /** The reads of a host that planned operations affect. */
    Set<Read<?>> touched(Host host) {
        return wiped.contains(host)
                ? facts.asked(host)
                : laid.getOrDefault(host, Map.of()).keySet();
    }

    /** The reads that these operations alone affect. */
    static Set<Read<?>> touched(Facts facts, Host host, List<Op> ops) {
        var own = new Overlay(facts);
        ops.forEach(op -> own.lay(host, op));
        return own.touched(host);
    }

    /** Adds the effect of an operation. */
    void lay(Host host, Op op) {
        var map = laid.computeIfAbsent(host, _ -> new LinkedHashMap<>());
        switch (op) {
            case Op.WriteFile w -> file(map, w);
            case Op.MakeDirectory(var path, var mode, var owner) ->
                all(map, path, new FileState(FileState.Kind.DIRECTORY, mode, owner, 0, "", null, null));
            case Op.Remove(var path) -> all(map, path, FileState.ABSENT);
            case Op.Unit u -> unit(host, map, u);
            case Op.Sysctl(var key, var value) -> map.put(new Read.Sysctl(key), value);
            case Op.LoadModule(var name) ->
                all(
                        map,
                        "/sys/module/" + name.replace('-', '_'),
                        new FileState(FileState.Kind.DIRECTORY, "0755", "root:root", 0, "", null, null));
            case Op.Install(var versions, var hold, var _) ->
                versions.forEach((name, version) -> map.put(new Read.Package(name), new PackageState(version, hold)));
            case Op.LoadImages l -> {
                var read = new Read.Images(l.engine());
                var names = new HashSet<>(l.names());
                if (current(host, map, read) instanceof ImageList before) {
                    names.addAll(before.names());
                }
                map.put(read, new ImageList(true, names));
            }
            case Op.RunContainer(var spec) ->
                map.put(
                        new Read.Container(spec.name()),
                        new ContainerState(true, true, spec.labels(), spec.command(), List.of()));
            case Op.Exec e -> {
                CommandNote.of(e, CommandNote.Wipe.class).ifPresent(wipe -> {
                    map.putAll(wipe.answers(Lists.concat(facts.asked(host), map.keySet())));
                    wiped.add(host);
                });
                e.makes().forEach((read, answer) -> {
                    if (read instanceof Read.Api api) {
                        lists.add(api.path());
                    } else {
                        map.put(read, answer);
                    }
                });
                if (e.run() != null) {
                    map.put(new Read.Run(e.run()), new RunState(RunState.Status.DONE, "", 0, ""));
                }
            }
            case Op.Await a -> {
                var condition = a.condition().toArray(String[]::new);
                map.put(Read.command(condition), new CommandAnswer(0, "", ""));
                map.put(Read.passing(condition), new CommandAnswer(0, "", ""));
            }
            case Op.AwaitGate _ -> {}
            case Op.AwaitCondition a -> map.put(new Read.Api(a.path()), Op.Unsettled.UNSETTLED);
            case Op.Api a -> map.putAll(a.makes());
        }
    }

    private static void all(Map<Read<?>, Object> map, String path, FileState state) {
        for (var depth : Read.Depth.values()) {
            map.put(new Read.File(path, depth), state);
        }
        map.put(new Read.Certificates(path), "");
    }

    /** Keeps only the operation. Its effect on a read is computed when asked for. */
    private static void file(Map<Read<?>, Object> map, Op.WriteFile w) {
        map.put(Read.file(w.path()), w);
        map.put(Read.text(w.path()), w.content() instanceof Content.Text ? w : Op.Unsettled.UNSETTLED);
        map.put(Read.secret(w.path()), Op.Unsettled.UNSETTLED);
        map.put(new Read.Certificates(w.path()), Op.Unsettled.UNSETTLED);
    }

    @Nullable
    private static Object made(@Nullable Object laid, Read<?> read) {
        if (!(laid instanceof Op.WriteFile w)) {
            return laid;
        }
        var content = w.content();
        var asked = read instanceof Read.File f && f.depth() == Read.Depth.TEXT;
        var text = asked && content instanceof Content.Text t ? t.text() : null;
        return new FileState(FileState.Kind.FILE, w.mode(), w.owner(), content.size(), content.sha256(), text, null);
    }

    private void unit(Host host, Map<Read<?>, Object> map, Op.Unit u) {
        var read = new Read.Unit(u.name());
        var was = current(host, map, read) instanceof UnitState s ? s : UnitState.ABSENT;
        var next = switch (u.action()) {
            case RELOAD -> new UnitState(true, was.enabled(), was.active(), was.digest(), false);
            case ENABLE -> new UnitState(true, "enabled", was.active(), was.digest(), was.needsReload());
            case DISABLE -> new UnitState(was.exists(), "disabled", was.active(), was.digest(), was.needsReload());
            case START, START_NO_WAIT, RESTART, RESTART_NO_WAIT ->
                new UnitState(true, was.enabled(), "active", configured(host, map, u.name()), was.needsReload());
            case STOP -> new UnitState(was.exists(), was.enabled(), "inactive", "", was.needsReload());
            case MASK -> new UnitState(was.exists(), "masked", was.active(), was.digest(), was.needsReload());
            case UNMASK -> new UnitState(was.exists(), "disabled", was.active(), was.digest(), was.needsReload());
        };
        map.put(read, next);
        if (next.isActive() && !was.isActive()) {
            // A runtime that was off could not list its images, and this may be its unit.
            facts.asked(host).stream()
                    .filter(asked -> asked instanceof Read.Images && facts.find(host, asked) == null)
                    .forEach(asked -> map.putIfAbsent(asked, Op.Unsettled.UNSETTLED));
        }
        if (u.name().equals(Runtimes.unit(ContainerRuntime.docker())) && next.isActive() && !was.isActive()) {
            // A Docker that is off tells nothing. kha starts it only where it has made no container.
            facts.asked(host).stream()
                    .filter(asked -> asked instanceof Read.Container && facts.find(host, asked) == null)
                    .forEach(asked -> map.putIfAbsent(asked, ContainerState.ABSENT));
        }
    }

    /** The digest that a process started now will carry: the one its unit file or kha's drop-in sets. */
    private String configured(Host host, Map<Read<?>, Object> map, String unit) {
        for (var path : new String[] {DigestDropIn.path(unit), "/etc/systemd/system/" + unit}) {
            if (current(host, map, Read.text(path)) instanceof FileState f && f.text() != null) {
                var matcher = DIGEST.matcher(f.text());
                if (matcher.find()) {
                    return matcher.group(1);
                }
            }
        }
        return "";
    }

    @Nullable
    private Object current(Host host, Map<Read<?>, Object> map, Read<?> read) {
        var over = made(map.get(read), read);
        return over != null ? over : facts.find(host, read);
    }
}
