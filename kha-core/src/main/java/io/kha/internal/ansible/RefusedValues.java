package io.kha.internal.ansible;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.InvalidClusterException;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Leaves out the labels, taints and SSH settings of an inventory that the definition's own checks refuse. For one use. */
public final class RefusedValues {
    private final InventoryRoles roles;
    private final Function<InventoryRoles, Cluster> build;
    private final Set<InventoryHost.Value> taken = new HashSet<>();
    private final List<Diagnostic> warnings = new ArrayList<>();

    /** @param build makes a definition with these hosts */
    public RefusedValues(InventoryRoles roles, Function<InventoryRoles, Cluster> build) {
        this.roles = roles;
        this.build = build;
    }

    /** Returns the hosts with all values that add no error. Of two that do not fit each other, the later one is left out. */
    public InventoryRoles leftOut() {
        var all = roles.content().hosts().stream()
                .flatMap(InventoryHost::values)
                .distinct()
                .toList();
        take(all, errors(Set.of()));
        return roles.keeping(taken::contains);
    }

    public List<Diagnostic> warnings() {
        return warnings;
    }

    /** Tries halves, so that a large inventory with few refused values is checked only a few times. */
    private void take(List<InventoryHost.Value> values, List<String> otherwise) {
        var tried = new HashSet<>(taken);
        tried.addAll(values);
        var added = errors(tried).stream().filter(it -> !otherwise.contains(it)).findFirst();
        if (added.isEmpty()) {
            taken.addAll(values);
        } else if (values.size() == 1) {
            var value = values.getFirst();
            warnings.add(Diagnostic.warning(
                            roles.content().where(),
                            // An SSH setting may hold a password or a key by mistake.
                            (value.variable().startsWith("node_") ? Shown.quoted(value.text()) : "a value") + " of "
                                    + value.variable() + " is not imported",
                            "if the cluster needs it, correct it in the inventory")
                    .withDetail(": ", added.get()));
        } else {
            take(values.subList(0, values.size() / 2), otherwise);
            take(values.subList(values.size() / 2, values.size()), otherwise);
        }
    }

    private List<String> errors(Set<InventoryHost.Value> values) {
        try {
            var _ = build.apply(roles.keeping(values::contains));
            return List.of();
        } catch (InvalidClusterException e) {
            return e.problems().stream()
                    .filter(Diagnostic::isError)
                    .map(Diagnostic::what)
                    .toList();
        }
    }
}
