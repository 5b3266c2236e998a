/** The container runtime: containerd or Docker, with mirrors and logins. */
@NullMarked
package io.kha.internal.recipe.runtime;

import org.jspecify.annotations.NullMarked;
