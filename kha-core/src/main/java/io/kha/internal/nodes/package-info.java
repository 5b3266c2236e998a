/** The keys on a Node, the names of images, and the pods that a master runs, that the steps of kha-core and of kha-k8s both know. */
@NullMarked
package io.kha.internal.nodes;

import org.jspecify.annotations.NullMarked;
