package io.kha.examples.temporal;

import java.util.LinkedHashMap;
import java.util.Map;

/** How far an {@link Upgrade} has come. */
public final class UpgradeState {
    public int wave = 1;

    /** How many clusters were begun. The clusters after them are untouched. */
    public int begun;

    /** Whether too many clusters have failed. */
    public boolean stopped;

    /** The clusters under way, with their deadlines in milliseconds since 1970. */
    public Map<String, Long> running = new LinkedHashMap<>();

    /** The clusters that have failed, with the reasons. */
    public Map<String, String> failed = new LinkedHashMap<>();

    @Override
    public String toString() {
        var text = new StringBuilder(
                (stopped ? "stopped in wave " : "wave ") + wave + ": " + (begun - running.size() - failed.size())
                        + " upgraded, " + running.size() + " under way, " + failed.size() + " failed");
        failed.forEach((cluster, why) ->
                text.append('\n').append((cluster + ": " + why).indent(2).stripTrailing()));
        return text.toString();
    }
}
