package io.kha.internal.progress;

import io.kha.Event;

/**
 * This machine has downloaded a part of a file, or all of it.
 *
 * @param total -1 if the server does not say
 */
public record Downloading(String file, long bytes, long total) implements Event {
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
        return bytes == total
                ? "downloaded " + file + ", " + bytes / 1_000_000 + " MB"
                : "downloading " + file + ": " + bytes / 1_000_000 + (total < 0 ? "" : " of " + total / 1_000_000)
                        + " MB";
    }
}
