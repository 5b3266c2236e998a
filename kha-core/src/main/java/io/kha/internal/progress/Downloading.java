package io.kha.internal.progress;

import io.kha.Event;
import io.kha.JsonDocument;

/** What this machine does to get a file: it downloads or unpacks it, or waits for it. */
public record Downloading(String what) implements JsonDocument, Event {
    @Override
    public String host() {
        return "";
    }

    @Override
    public String step() {
        return "downloads";
    }

    @Override
    public String toString() {
        return what;
    }
}
