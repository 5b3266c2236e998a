/** Reads the programs and images that a definition names on this machine: their digests, architectures and archives. */
@NullMarked
package io.kha.internal.inventory;

import org.jspecify.annotations.NullMarked;
