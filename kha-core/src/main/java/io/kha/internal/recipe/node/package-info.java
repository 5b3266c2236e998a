/** Kubernetes' programs, its images and the kubelet on nodes of kubeadm. */
@NullMarked
package io.kha.internal.recipe.node;

import org.jspecify.annotations.NullMarked;
