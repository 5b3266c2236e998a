package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Pool;
import io.kha.internal.step.MaintenanceStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A rolling step that changes masters and etcd members one at a time, then pool after pool: a first worker, then the others in batches. */
public interface BatchedStep extends MaintenanceStep {
    @Override
    default List<Group> groups(List<Host> hosts, Cluster cluster) {
        int alone = Math.min(hosts.size(), Where.mastersAndEtcd(cluster).size());
        var groups = new ArrayList<>(List.of(new Group(hosts.subList(0, alone), 1)));
        Function<Host, String> pool =
                host -> cluster.node(host).pool().map(Pool::name).orElse("");
        var workers = cluster.workers().stream().collect(Collectors.groupingBy(pool));
        hosts.stream()
                .skip(alone)
                .collect(Collectors.groupingBy(pool, LinkedHashMap::new, Collectors.toList()))
                .forEach((name, own) -> groups.add(new Group(
                        own,
                        batch(
                                cluster.node(own.getFirst()).maxUnavailable(),
                                workers.getOrDefault(name, own).size()))));
        return groups;
    }

    /** How many workers go at once, whatever their pools. */
    static int batch(Cluster cluster) {
        return batch(cluster.maintenance().maxUnavailable(), cluster.workers().size());
    }

    private static int batch(String most, int workers) {
        int number = Integer.parseInt(most.replace("%", "").strip());
        return most.endsWith("%") ? Math.max(1, workers * number / 100) : number;
    }
}
