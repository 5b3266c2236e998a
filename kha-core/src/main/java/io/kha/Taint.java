package io.kha;

import io.kha.internal.util.Given;

/**
 * A taint of a node, which keeps away the pods that do not tolerate it. Immutable. Values are checked when a {@link Cluster} is built.
 *
 * @param key a name such as {@code nvidia.com/gpu}
 * @param value the value; empty for none
 * @param effect {@code NoSchedule}, {@code PreferNoSchedule} or {@code NoExecute}
 */
public record Taint(String key, String value, String effect) {
    public Taint {
        key = Given.word("key", key);
        value = Given.word("value", value);
        effect = Given.word("effect", effect);
    }

    /** Reads a taint as kubectl takes it: {@code key=value:Effect}, or {@code key:Effect}. */
    public static Taint of(String text) {
        var parts = Given.word("taint", text).split(":", 2);
        var pair = parts[0].split("=", 2);
        return new Taint(pair[0], pair.length > 1 ? pair[1] : "", parts.length > 1 ? parts[1] : "");
    }

    /** The taint as kubectl takes it. */
    @Override
    public String toString() {
        return key + (value.isEmpty() ? "" : "=" + value) + (effect.isEmpty() ? "" : ":" + effect);
    }
}
