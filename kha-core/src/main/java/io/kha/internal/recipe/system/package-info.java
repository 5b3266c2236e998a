/** What a definition gives hosts for its workloads: packages, kernel modules and settings, services, open ports. */
@NullMarked
package io.kha.internal.recipe.system;

import org.jspecify.annotations.NullMarked;
