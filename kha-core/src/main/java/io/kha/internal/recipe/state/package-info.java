/** What a running cluster is, as read from its hosts: roles, versions, settings, and work that is under way. */
@NullMarked
package io.kha.internal.recipe.state;

import org.jspecify.annotations.NullMarked;
