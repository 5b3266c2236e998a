package io.kha.internal.step;

import io.kha.Failure;

/** The failure of an apply that stops without any operation having failed. */
public final class Refusal {
    private Refusal() {}

    public static Failure of(String host, String step, String said, String remedy) {
        return new Failure(host, step, "", -1, said, remedy);
    }
}
