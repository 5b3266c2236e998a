/** What kha's own steps and the engine agree on beyond the exported {@link io.kha.step}. Knows neither engine nor recipe. */
@NullMarked
package io.kha.internal.step;

import org.jspecify.annotations.NullMarked;
