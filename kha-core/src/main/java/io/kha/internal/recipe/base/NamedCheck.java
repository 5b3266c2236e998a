package io.kha.internal.recipe.base;

import io.kha.Finding;
import io.kha.step.Check;

/** A check that states its id when it is made, and puts it on its findings. */
public abstract class NamedCheck implements Check {
    private final String id;

    protected NamedCheck(String id) {
        this.id = id;
    }

    @Override
    public final String id() {
        return id;
    }

    protected final Finding error(String host, String what, String remedy) {
        return new Finding(Finding.Severity.ERROR, id, host, what, remedy);
    }

    protected final Finding warning(String host, String what, String remedy) {
        return new Finding(Finding.Severity.WARNING, id, host, what, remedy);
    }
}
