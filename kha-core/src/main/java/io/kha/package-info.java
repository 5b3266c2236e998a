/**
 * The API of kha. Describe a cluster with {@link io.kha.Cluster}, then plan, apply and verify it with {@link io.kha.Kha}.
 *
 * <p>A setter that takes a list or a map replaces what an earlier call has set. Methods such as {@link io.kha.Kubeadm#mergeExtraArgs} and
 * {@link io.kha.Addons#add} keep it, as do those that take one named entry, such as {@link io.kha.Dns#zone}.
 */
@NullMarked
package io.kha;

import org.jspecify.annotations.NullMarked;
