/** The operating system: facts, packages, kernel, firewall, time. */
@NullMarked
package io.kha.internal.recipe.host;

import org.jspecify.annotations.NullMarked;
