package io.kha.examples.temporal;

import java.time.Duration;

/**
 * What a workflow knows of its cluster. Temporal stores all of this, so secrets appear only by name.
 *
 * @param definition the cluster as YAML or JSON
 * @param login the name under which workers find the transport to the hosts
 * @param interval the time from one nightly run to the next
 * @param heartbeatTimeout how long a worker may be silent before another worker takes up its activity
 */
public record ClusterSpec(String definition, String login, Duration interval, Duration heartbeatTimeout) {
    public ClusterSpec {
        if (interval.toSeconds() < 1) {
            throw new IllegalArgumentException("interval must be at least one second, not " + interval);
        }
        if (heartbeatTimeout.toSeconds() < 3) {
            throw new IllegalArgumentException(
                    "heartbeatTimeout must be at least three seconds, not " + heartbeatTimeout);
        }
    }

    /** A run every 24 hours, and a heartbeat timeout of a minute. */
    public static ClusterSpec of(String definition, String login) {
        return new ClusterSpec(definition, login, Duration.ofDays(1), Duration.ofMinutes(1));
    }

    public ClusterSpec withDefinition(String other) {
        return new ClusterSpec(other, login, interval, heartbeatTimeout);
    }

    public ClusterSpec withInterval(Duration other) {
        return new ClusterSpec(definition, login, other, heartbeatTimeout);
    }
}
