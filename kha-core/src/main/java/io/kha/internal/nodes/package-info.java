/** The keys on a Node, and the names of images, that the steps of kha-core and of kha-k8s both know. */
@NullMarked
package io.kha.internal.nodes;

import org.jspecify.annotations.NullMarked;
