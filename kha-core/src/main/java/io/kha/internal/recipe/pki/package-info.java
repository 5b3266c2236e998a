/** Authorities, keys and the files that certificates are kept in. */
@NullMarked
package io.kha.internal.recipe.pki;

import org.jspecify.annotations.NullMarked;
