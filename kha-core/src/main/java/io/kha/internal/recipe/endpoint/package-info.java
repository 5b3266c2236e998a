/** The API's endpoint: keepalived, the VIP and nginx. */
@NullMarked
package io.kha.internal.recipe.endpoint;

import org.jspecify.annotations.NullMarked;
