package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.internal.step.MaintenanceStep;

/** A rolling step that changes masters and etcd members one at a time, then a first worker, then workers in batches. */
public interface BatchedStep extends MaintenanceStep {
    @Override
    default int alone(Cluster cluster) {
        return Where.mastersAndEtcd(cluster).size() + 1;
    }

    @Override
    default int atOnce(Cluster cluster) {
        return batch(cluster);
    }

    /** How many of the other workers go at once. */
    static int batch(Cluster cluster) {
        var most = cluster.maintenance().maxUnavailable();
        int number = Integer.parseInt(most.replace("%", "").strip());
        return most.endsWith("%") ? Math.max(1, cluster.workers().size() * number / 100) : number;
    }
}
