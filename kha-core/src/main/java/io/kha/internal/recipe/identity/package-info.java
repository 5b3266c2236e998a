/** The cluster's identity, and which hosts belong to the cluster. */
@NullMarked
package io.kha.internal.recipe.identity;

import org.jspecify.annotations.NullMarked;
