package io.kha.internal.step;

import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Instant;

/** The source of time, random numbers and keys. Tests pass their own to repeat a run exactly. */
public interface Source {

    /** Returns the current time. Called from several threads. */
    Instant now();

    /** Returns the source of random numbers. */
    SecureRandom random();

    /** Creates an RSA key pair with 2048 bits. */
    KeyPair rsa();
}
