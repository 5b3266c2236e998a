/** The command kha. Each subcommand is one call of the library; what is here reads options, asks, and prints. */
@NullMarked
package io.kha.cli;

import org.jspecify.annotations.NullMarked;
