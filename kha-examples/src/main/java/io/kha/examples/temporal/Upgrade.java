package io.kha.examples.temporal;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * An upgrade of many clusters in waves: one cluster, then 1 %, 10 %, and the rest.
 *
 * @param clusters the names, in the order of the upgrade
 * @param change YAML whose top-level keys replace those of each definition
 * @param atOnce how many clusters are upgraded at the same time
 * @param toleratedPercent the upgrade stops when more than this share of the clusters that were begun have failed
 * @param timeout the time after which a cluster without a result counts as failed
 */
public record Upgrade(List<String> clusters, String change, int atOnce, int toleratedPercent, Duration timeout) {
    public Upgrade {
        clusters = List.copyOf(clusters);
        if (clusters.isEmpty() || Set.copyOf(clusters).size() < clusters.size()) {
            throw new IllegalArgumentException("clusters must have at least one name, and no name twice");
        }
        if (atOnce < 1) {
            throw new IllegalArgumentException("atOnce must be at least 1, not " + atOnce);
        }
        if (toleratedPercent < 0 || toleratedPercent > 100) {
            throw new IllegalArgumentException("toleratedPercent must be from 0 to 100, not " + toleratedPercent);
        }
        if (timeout.toSeconds() < 1) {
            throw new IllegalArgumentException("timeout must be at least one second, not " + timeout);
        }
    }

    /** The wave, from 1 to 4, of the cluster at an index. Shares are rounded up. */
    public int wave(int index) {
        var third = 1 + (clusters.size() + 99) / 100;
        var fourth = third + (clusters.size() + 9) / 10;
        return (int) IntStream.of(0, 1, third, fourth)
                .filter(first -> index >= first)
                .count();
    }
}
