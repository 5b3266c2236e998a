package io.kha;

import java.time.Duration;

/** Something that runs in the cluster and belongs to its definition: a {@link Chart} or {@link Manifests}. See {@link Addons}. */
public abstract class Addon extends Setting {
    String name = "";
    String namespace = "default";
    String podSecurity = "";
    Duration timeout = Duration.ofMinutes(10);
    boolean waits = true;

    Addon() {}

    /** The name by which plans and the cluster know the add-on. An add-on that gets another name is removed and installed again. */
    public String name() {
        return name;
    }

    /** The namespace of a chart's release, and of the objects that name none. The default is {@code default}. */
    public String namespace() {
        return namespace;
    }

    /** The pod security standard that the add-on gives its namespace; empty if it gives none. */
    public String podSecurity() {
        return podSecurity;
    }

    /** How long an apply waits for a chart's hooks and then for its workloads, or for each workload, Job or APIService of manifests. */
    public Duration timeout() {
        return timeout;
    }

    /** Whether an apply waits for the add-on's pods. The default is true. */
    public boolean waits() {
        return waits;
    }
}
