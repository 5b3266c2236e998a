package io.kha;

import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.List;

/**
 * Work that has begun and not ended: it failed, was stopped, or is still running.
 *
 * @param kind {@code restore}, {@code removal}, {@code rotation}, {@code upgrade}, {@code drain}, {@code settings}, {@code encryption}, {@code renewal}, or
 *     {@code apply} for the last apply as a whole. Later versions may add kinds
 * @param hosts the names of the hosts that have some of it left; empty if only the cluster as a whole is known to have
 * @param what the state, for people
 * @param remedy the command or call that finishes it, for people. {@link ClusterStatus#diagnostics()} has it as data
 */
public record UnfinishedWork(String kind, List<String> hosts, String what, String remedy) {
    public UnfinishedWork {
        kind = Shown.visible(kind);
        hosts = Shown.allVisible(hosts);
        what = Shown.visible(what);
        remedy = Shown.visible(remedy);
    }

    @Override
    public String toString() {
        return kind + (hosts.isEmpty() ? "" : " on " + Lists.few(hosts)) + ": " + what + "; " + remedy;
    }
}
