package io.kha.internal.step;

import java.time.Duration;

/**
 * The release for whose hooks a call of Helm may wait.
 *
 * @param waits whether the apply also waits for the release's workloads
 * @param timeout the chart's
 */
public record AwaitedRelease(String namespace, String name, boolean waits, Duration timeout) implements CommandNote {}
