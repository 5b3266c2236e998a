package io.kha.internal.recipe.base;

import io.kha.internal.render.DigestDropIn;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/**
 * The unit of a distribution's package. It belongs to the host and may serve something else. Clusters that were made before kha had its
 * own units still use it, which a drop-in shows.
 *
 * @param unit the unit's name with its suffix
 */
public record PackageUnit(String unit) {

    private Read.File dropIn() {
        return Read.text(DigestDropIn.path(unit));
    }

    public List<Read<?>> reads() {
        return List.of(new Read.Unit(unit), dropIn());
    }

    /** Whether kha has used the unit. */
    public boolean usedByKha(Seen seen) {
        return !seen.text(dropIn().path()).isEmpty();
    }

    /** Whether the unit runs for kha. */
    public boolean runs(Seen seen) {
        return usedByKha(seen) && seen.unit(unit).isActive();
    }

    /** Whether the unit does not start at boot. */
    public boolean isDisabled(Seen seen) {
        return List.of("disabled", "masked").contains(seen.unit(unit).enabled());
    }

    /**
     * Adds the operations that stop the package's unit and give it back to the host.
     *
     * @param ops the operations for kha's own unit, with its start as the last; the package's unit stops just before that
     * @param files kha's files for the package's unit
     */
    public List<Op> retire(Seen seen, List<Op> ops, List<String> files) {
        var all = new ArrayList<>(ops);
        if (seen.unit(unit).isActive()) {
            all.add(Math.max(0, all.size() - 1), new Op.Unit(unit, Op.Unit.Action.STOP));
        }
        if (!isDisabled(seen)) {
            all.add(new Op.Unit(unit, Op.Unit.Action.DISABLE));
        }
        files.stream().filter(file -> !seen.text(file).isEmpty()).forEach(file -> all.add(new Op.Remove(file)));
        all.addAll(removeDropIn());
        return all;
    }

    /** Removes only kha's drop-in. */
    public List<Op> removeDropIn() {
        return List.of(new Op.Remove(dropIn().path()), new Op.Unit(unit, Op.Unit.Action.RELOAD));
    }
}
