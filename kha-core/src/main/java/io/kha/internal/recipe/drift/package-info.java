/** The files that a node needs, and how those on a host differ from them. */
@NullMarked
package io.kha.internal.recipe.drift;

import org.jspecify.annotations.NullMarked;
