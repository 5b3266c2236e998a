/** The simulated kubeadm: init, join, upgrade, reset, and its certificates. */
@NullMarked
package io.kha.internal.simulation.kubeadm;

import org.jspecify.annotations.NullMarked;
