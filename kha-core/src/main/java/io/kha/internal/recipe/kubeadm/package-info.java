/** kubeadm init and join, and the adoption of nodes that kubeadm has made. */
@NullMarked
package io.kha.internal.recipe.kubeadm;

import org.jspecify.annotations.NullMarked;
