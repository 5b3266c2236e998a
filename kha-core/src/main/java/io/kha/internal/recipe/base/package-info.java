/** What all chapters share: names, the notes on hosts, the selection of hosts, scripts, and the operations that a file or a unit needs. */
@NullMarked
package io.kha.internal.recipe.base;

import org.jspecify.annotations.NullMarked;
