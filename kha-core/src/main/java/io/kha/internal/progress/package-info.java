/** Shows the events of a run, as lines or on a terminal. */
@NullMarked
package io.kha.internal.progress;

import org.jspecify.annotations.NullMarked;
