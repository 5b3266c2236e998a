package io.kha.scenarios;

import io.kha.Cluster;
import io.kha.Definition;
import java.nio.file.Path;

/** The layout that new users get, read from the file that {@code kha init} writes. Scenarios have it as their first case, "init". */
final class InitLayout {
    static final Cluster WRITTEN = Definition.read(Path.of("../kha-cli/src/main/resources/io/kha/cli/cluster.yaml"));

    private InitLayout() {}

    /** The cluster in that layout. It keeps its hosts, its version and its other settings. */
    static Cluster of(Cluster cluster) {
        return cluster.with(InitLayout::set);
    }

    static void set(Cluster.Builder cluster) {
        cluster.etcd(WRITTEN.etcd())
                .endpoint(WRITTEN.endpoint())
                .network(WRITTEN.network())
                .programs(WRITTEN.programs());
    }

    /** The same in the case "init"; in any other the cluster as it is. */
    static Cluster inCase(String layout, Cluster cluster) {
        return layout.equals("init") ? of(cluster) : cluster;
    }
}
