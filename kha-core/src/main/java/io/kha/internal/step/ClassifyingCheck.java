package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.step.Check;
import java.util.List;

/** A check that also tells the kind and the rank of its findings. */
public interface ClassifyingCheck extends BuiltInCheck {
    List<Finding> classified(Fleet fleet);

    @Override
    default List<Diagnostic> findings(Fleet fleet) {
        return classified(fleet).stream().map(Finding::diagnostic).toList();
    }

    /** Runs any check. */
    static List<Finding> run(Check check, Fleet fleet) {
        return check instanceof ClassifyingCheck own
                ? own.classified(fleet)
                : check.findings(fleet).stream()
                        .map(it -> new Finding(it.check().isEmpty() ? it.withCheck(check.id()) : it))
                        .toList();
    }
}
