package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.Host;

/**
 * The scope as kha's own steps see it.
 *
 * @param inventory the files that kha can send to hosts
 */
public record Scope(Host host, Cluster cluster, Inventory inventory) implements io.kha.step.Scope {}
