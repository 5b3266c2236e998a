/** Many clusters, kept by workflows of Temporal. Copy this package: it needs only kha and Temporal's SDK. */
@NullMarked
package io.kha.examples.temporal;

import org.jspecify.annotations.NullMarked;
