/** The calls and settings that messages name, for Java programs and for the command. */
@NullMarked
package io.kha.internal.remedy;

import org.jspecify.annotations.NullMarked;
