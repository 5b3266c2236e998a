/** Plans, applies and verifies: a single-threaded state machine; only transports block. Knows no recipe: see {@link Job}. */
@NullMarked
package io.kha.internal.engine;

import org.jspecify.annotations.NullMarked;
