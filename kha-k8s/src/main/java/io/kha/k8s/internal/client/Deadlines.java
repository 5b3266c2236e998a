package io.kha.k8s.internal.client;

import java.time.Duration;

/**
 * How long requests may take.
 *
 * @param connect until a way to the API is open
 * @param read until the next byte of an answer
 * @param call for a request as a whole, by every way there is
 */
public record Deadlines(Duration connect, Duration read, Duration call) {
    public static final Deadlines DEFAULT =
            new Deadlines(Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(60));

    /**
     * Those of one request. A write is not sent by another way, so it loses nothing by waiting; and the API is silent for up to 30 seconds
     * before it says that a webhook does not answer.
     */
    Deadlines of(Request request) {
        return request.isRead() ? this : new Deadlines(connect, call, call);
    }

    /** The same with this much left for the whole. */
    Deadlines left(Duration whole) {
        return new Deadlines(connect, read, whole);
    }
}
