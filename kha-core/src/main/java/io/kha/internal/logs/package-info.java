/** What the logs of a host say about programs that do not work, and whether waiting for them can still help. */
@NullMarked
package io.kha.internal.logs;

import org.jspecify.annotations.NullMarked;
