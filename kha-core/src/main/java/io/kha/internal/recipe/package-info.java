/** The standard recipe: the order of all steps. The steps are in the chapters below, a package each. */
@NullMarked
package io.kha.internal.recipe;

import org.jspecify.annotations.NullMarked;
