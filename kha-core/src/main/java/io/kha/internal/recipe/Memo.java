package io.kha.internal.recipe;

import io.kha.internal.render.SettingLines;
import java.util.Map;
import java.util.Optional;

/** A fleet that keeps what many steps compute from the same text and definition, for one round of decisions. */
public interface Memo {
    /** The settings in documents, by the documents' text. */
    Map<String, Optional<SettingLines>> settings();
}
