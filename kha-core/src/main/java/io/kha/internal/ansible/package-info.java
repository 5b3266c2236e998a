/** Reads the inventories of Ansible. */
@NullMarked
package io.kha.internal.ansible;

import org.jspecify.annotations.NullMarked;
