package io.kha.internal.step;

import io.kha.transport.Op;

/** Marks a command as one that finishes what another has begun, so that a plan which shows that one allows this one too. */
public record SecondTry(Op.Exec first) implements CommandNote {}
