/** What the calls of {@link io.kha.Kha} do: each gives the engine a job, or has it read hosts. Only here do engine and recipe meet. */
@NullMarked
package io.kha.internal.operations;

import org.jspecify.annotations.NullMarked;
