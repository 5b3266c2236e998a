package io.kha.internal.recipe.kubeadm;

import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/**
 * The configuration that the cluster was built with. The first master has the original. The others get a copy with the history, outside
 * of any plan, so that the plans of existing clusters stay empty. The history itself withholds values that look secret.
 */
public final class InitDocument {
    public static final List<Read<?>> READS = Lists.with(
            Roles.reads(), Read.text(Names.INIT_DOCUMENT), Read.text(Names.JOIN_DOCUMENT), Read.text(Names.INIT_COPY));

    private InitDocument() {}

    /** The original, or else a copy; empty if no master that answers has either. */
    public static String text(Fleet fleet) {
        // Copies arrive during an apply, so they must not bind a saved plan.
        return founder(fleet)
                .map(founder -> fleet.seen(founder).text(Names.INIT_DOCUMENT))
                .or(() -> fleet.answering(fleet.cluster().masters()).stream()
                        .filter(master -> Roles.isMaster(fleet.seen(master)))
                        .map(master -> fleet.advisory().seen(master).text(Names.INIT_COPY))
                        .filter(copy -> !copy.isEmpty())
                        .findFirst())
                .orElse("");
    }

    /** The write for a master that lacks a current copy. An unreadable original replaces none. */
    public static Optional<Op.WriteFile> copyTo(Seen master, Fleet fleet) {
        if (!Release.of(fleet.cluster()).isMaintained() || !Roles.isMaster(master) || isFounder(master)) {
            return Optional.empty();
        }
        return Optional.of(text(fleet))
                .filter(text -> !text.equals(master.text(Names.INIT_COPY)))
                .filter(text -> SettingLines.in(text, fleet.cluster()).isPresent())
                .map(text -> NeededOps.written(Names.INIT_COPY, "0600", Content.of(text)));
    }

    /** The master that has the original. */
    public static Optional<Host> founder(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .filter(master -> isFounder(fleet.seen(master)))
                .findFirst();
    }

    static boolean isFounder(Seen seen) {
        return Roles.isMaster(seen)
                && seen.get(Read.text(Names.INIT_DOCUMENT)).isFile()
                && !seen.get(Read.text(Names.JOIN_DOCUMENT)).exists();
    }
}
