package io.kha.internal.definition;

import io.kha.Diagnostic;
import io.kha.Problem;

/** A problem of a document: with its position as data, and with its position in words. */
public record Located(Diagnostic diagnostic, Problem problem) {}
