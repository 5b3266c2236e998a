package io.kha.internal.recipe.base;

import io.kha.internal.render.SettingGroup;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** A marker file for work whose first operations hide that the last are still due, such as an upgrade before its uncordon. */
public record Unfinished(String work) {
    private static final String CHANGED_FILE = "a file that it reads has changed";

    /** The marker of a change of settings. */
    public static Unfinished of(SettingGroup group) {
        return new Unfinished("settings-" + group);
    }

    public Read.File read() {
        return Read.file(Notes.UNFINISHED_PREFIX + work);
    }

    /** The reason for the work: the given one, else that an earlier run did not finish it; empty if nothing is due. */
    public Optional<String> or(Seen seen, Optional<String> reason) {
        return reason.or(() -> Optional.of(seen.get(read()))
                .filter(FileState::exists)
                .map(marker ->
                        marker.size() == CHANGED_FILE.length() + 1 ? CHANGED_FILE : "an earlier run did not finish"));
    }

    /** Makes the work due, because a file that it puts in force is about to change. */
    public Op forChangedFile() {
        return NeededOps.written(read().path(), "0644", Content.of(CHANGED_FILE + "\n"));
    }

    public Op begin() {
        return NeededOps.written(read().path(), "0644", Content.of(""));
    }

    /** Without the marker's writing where it is there. One operation less tells a saved plan that the host's changes are its own. */
    public List<Op> around(Seen seen, List<Op> ops) {
        return seen.get(read()).exists() ? Lists.with(ops, new Op.Remove(read().path())) : around(ops);
    }

    public List<Op> around(List<Op> ops) {
        return Lists.concat(List.of(begin()), ops, List.of(new Op.Remove(read().path())));
    }
}
