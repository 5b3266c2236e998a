/** The pods' network, as far as it is set up on hosts. */
@NullMarked
package io.kha.internal.recipe.network;

import org.jspecify.annotations.NullMarked;
