package io.kha.internal.recipe.base;

import io.kha.internal.render.SettingLines;
import io.kha.step.Fleet;
import java.util.Map;
import java.util.Optional;

/** A fleet that keeps what many steps compute from the same text and definition, for one round of decisions. */
public interface Memo {
    /** The settings in documents, by the documents' text. */
    Map<String, Optional<SettingLines>> settings();

    /** The same hosts as they are now, without what earlier steps of the plan will change. */
    Fleet unchanged();

    /** {@link #unchanged()} of any fleet. */
    static Fleet unchanged(Fleet fleet) {
        return fleet instanceof Memo memo ? memo.unchanged() : fleet;
    }
}
