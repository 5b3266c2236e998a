package io.kha.internal.recipe.base;

import io.kha.internal.render.DigestDropIn;
import io.kha.internal.util.TextDigest;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A unit with kha's files: the unit must be enabled and run with these files. The digest of the files is in the environment of the
 * process, so that a restart is not forgotten after a crash.
 *
 * @param unit the unit's name with its suffix
 * @param files the texts of the files, by path
 * @param executable the paths of files that are programs
 * @param uses digests of what else the process reads at its start; an empty one is known only after the apply
 */
public record Service(String unit, Map<String, String> files, List<String> executable, List<String> uses) {
    public Service(String unit, Map<String, String> files, List<String> executable) {
        this(unit, files, executable, List.of());
    }

    private String dropIn() {
        return DigestDropIn.path(unit);
    }

    public String digest() {
        var all = new StringBuilder();
        new TreeMap<>(files)
                .forEach((path, text) -> all.append(path).append('\n').append(text));
        uses.forEach(all::append);
        return TextDigest.of(all.toString()).substring(0, 16);
    }

    public List<Read<?>> reads() {
        var reads = new ArrayList<Read<?>>();
        reads.add(new Read.Unit(unit));
        reads.add(Read.text(dropIn()));
        files.keySet().stream().sorted().forEach(path -> reads.add(Read.text(path)));
        return reads;
    }

    /** The needed operations; empty if the unit runs with these files. */
    public List<Op> ops(Seen seen) {
        return ops(seen, "0644");
    }

    /** The same with another mode for the files that are no programs. */
    public List<Op> ops(Seen seen, String mode) {
        var ops = new ArrayList<Op>();
        new TreeMap<>(files)
                .forEach((path, text) -> ops.addAll(
                        NeededOps.file(seen, path, executable.contains(path) ? "0755" : mode, Content.of(text))));
        // Also a unit that gets only another mode is newer than what systemd has read.
        var newer = ops.stream()
                .anyMatch(op -> op instanceof Op.WriteFile file && file.path().startsWith("/etc/systemd/"));
        ops.addAll(started(seen, newer));
        return ops;
    }

    /** The same without writing the files; {@code newer} tells whether systemd has to read them again. */
    public List<Op> started(Seen seen, boolean newer) {
        var dropIn = uses.contains("")
                ? List.<Op>of(NeededOps.written(
                        dropIn(), "0644", new Content.Later("the digest of the settings and certificates")))
                : NeededOps.text(seen, dropIn(), DigestDropIn.dropIn(digest()));
        var ops = new ArrayList<>(dropIn);
        var state = seen.unit(unit);
        ops.addAll(NeededOps.unmasked(seen, unit));
        if (newer || !dropIn.isEmpty() || state.needsReload()) {
            ops.add(new Op.Unit(unit, Op.Unit.Action.RELOAD));
        }
        if (!state.enabled().equals("enabled")) {
            ops.add(new Op.Unit(unit, Op.Unit.Action.ENABLE));
        }
        if (!state.isActive() || !state.digest().equals(digest())) {
            ops.add(new Op.Unit(unit, Op.Unit.Action.RESTART));
        }
        return ops;
    }
}
