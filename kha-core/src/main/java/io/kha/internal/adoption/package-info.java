/** Reads the definition of a cluster from what kubeadm has left in it. No I/O. */
@NullMarked
package io.kha.internal.adoption;

import org.jspecify.annotations.NullMarked;
