/** What follows from a definition, and what the engine, the steps and the exported types all have to know of a cluster. */
@NullMarked
package io.kha.internal.model;

import org.jspecify.annotations.NullMarked;
