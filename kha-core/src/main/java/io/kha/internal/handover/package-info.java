/** Which host gets a program or an image archive from the controller, and which from another host. */
@NullMarked
package io.kha.internal.handover;

import org.jspecify.annotations.NullMarked;
