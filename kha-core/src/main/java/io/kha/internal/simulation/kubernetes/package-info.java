/** A simulated cluster at work: apiservers and the ways to them, controllers, kubelets and kubectl. */
@NullMarked
package io.kha.internal.simulation.kubernetes;

import org.jspecify.annotations.NullMarked;
