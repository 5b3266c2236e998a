/** Upgrades of Kubernetes, and other work for which nodes are drained. */
@NullMarked
package io.kha.internal.recipe.upgrade;

import org.jspecify.annotations.NullMarked;
