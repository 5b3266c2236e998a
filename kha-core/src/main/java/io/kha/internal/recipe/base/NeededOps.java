package io.kha.internal.recipe.base;

import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.ContainerState;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.UnitState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes operations, but only where the host differs from the wanted state. */
public final class NeededOps {
    public static final String ROOT = "root:root";

    private NeededOps() {}

    /**
     * Writes a file of root unless the host has it with this content and mode. The step must read {@code Read.text(path)} (or {@code
     * Read.file}).
     */
    public static List<Op> file(Seen seen, String path, String mode, Content content) {
        var now = content instanceof Content.Text ? seen.get(Read.text(path)) : seen.file(path);
        var right = now.isFile()
                && now.mode().equals(mode)
                && now.owner().equals(ROOT)
                && ((content instanceof Content.Text wanted
                                && wanted.text().equals(now.text())) // quicker than a digest
                        || now.sha256().equals(content.sha256()));
        return right ? List.of() : List.of(written(path, mode, content));
    }

    /** Writes a file of root, whatever the host has there. */
    public static Op.WriteFile written(String path, String mode, Content content) {
        return new Op.WriteFile(path, mode, ROOT, content);
    }

    /** Writes a file of mode 0644 unless the host has it. */
    public static List<Op> text(Seen seen, String path, String text) {
        return file(seen, path, "0644", Content.of(text));
    }

    /** Writes another text into a file, which keeps its mode and owner. The step must read {@code Read.text(path)}. */
    public static Op rewritten(Seen seen, String path, String text) {
        var now = seen.get(Read.text(path));
        return new Op.WriteFile(
                path, now.isFile() ? now.mode() : "0644", now.isFile() ? now.owner() : ROOT, Content.of(text));
    }

    /** Removes those of the files that exist. */
    public static List<Op> removed(Seen seen, String... paths) {
        return Stream.of(paths)
                .filter(path -> seen.file(path).exists())
                .<Op>map(Op.Remove::new)
                .toList();
    }

    /** Runs a command that has no input and ends with the connection. */
    public static Op.Exec command(List<String> argv, Duration limit, Map<Read<?>, Object> makes) {
        return new Op.Exec(argv, null, null, limit, makes);
    }

    /** Makes a service read its configuration again without a restart. */
    public static Op reloaded(String unit) {
        return command(List.of("systemctl", "reload", unit), Duration.ofMinutes(1), Map.of());
    }

    /** Stops a service, and keeps it from starting at boot. */
    public static List<Op> off(Seen seen, String unit) {
        var ops = new ArrayList<Op>();
        if (seen.unit(unit).enabled().startsWith("enabled")) {
            ops.add(new Op.Unit(unit, Op.Unit.Action.DISABLE));
        }
        if (seen.unit(unit).isActive()) {
            ops.add(new Op.Unit(unit, Op.Unit.Action.STOP));
        }
        return ops;
    }

    /** Enables a unit, so that it starts at boot. */
    public static List<Op> enabled(Seen seen, String unit) {
        var ops = new ArrayList<>(unmasked(seen, unit));
        if (!seen.unit(unit).enabled().equals("enabled")) {
            ops.add(new Op.Unit(unit, Op.Unit.Action.ENABLE));
        }
        return ops;
    }

    /** Unmasks a unit, so that it can be started. */
    public static List<Op> unmasked(Seen seen, String unit) {
        return masked(seen.unit(unit)) ? List.of(new Op.Unit(unit, Op.Unit.Action.UNMASK)) : List.of();
    }

    /** Whether a unit is masked, for good or until the next boot. */
    public static boolean masked(UnitState unit) {
        return unit.enabled().equals("masked") || unit.enabled().equals("masked-runtime");
    }

    /** Stops a Docker container in order, and removes it. */
    public static List<Op> containerRemoved(String name) {
        Map<Read<?>, Object> gone = Map.of(new Read.Container(name), ContainerState.ABSENT);
        return Stream.of("stop", "rm")
                .<Op>map(verb -> command(List.of("docker", verb, name), Duration.ofMinutes(1), gone))
                .toList();
    }

    /** Programs read all flags before they tell their version. */
    public static List<String> flagQuestion(String path, List<String> flags) {
        return Lists.concat(List.of(path), flags, List.of("--version"));
    }
}
