/** Backups, and the snapshots that masters keep before risky work. */
@NullMarked
package io.kha.internal.recipe.backup;

import org.jspecify.annotations.NullMarked;
