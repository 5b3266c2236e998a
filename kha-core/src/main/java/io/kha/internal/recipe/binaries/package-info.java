/** Clusters without kubeadm, whose programs run as units of systemd. */
@NullMarked
package io.kha.internal.recipe.binaries;

import org.jspecify.annotations.NullMarked;
