/** Helpers that know nothing of clusters. */
@NullMarked
package io.kha.internal.util;

import org.jspecify.annotations.NullMarked;
