/** kha behind an HTTP API: a client posts a definition, reviews the plan, approves it and follows the run. */
@NullMarked
package io.kha.examples.service;

import org.jspecify.annotations.NullMarked;
