package io.kha.transport;

import java.util.Map;

/** Receives the progress of a batch. All methods are called on the thread that executes the batch. */
public interface Watch {
    /** Ignores everything. */
    Watch NONE = new Watch() {};

    /**
     * The operation at this index starts. For files that are written together, each one starts when the one before has ended. If this
     * method throws an exception, the batch ends, and an operation of which nothing was sent yet does not happen.
     */
    default void begin(int index) {}

    /**
     * The request for the operation at this index was refused for the moment and is about to be sent again. If this method throws an
     * exception, the request is not sent, and the batch ends. Only called for the Kubernetes API: nothing is sent to a host twice.
     */
    default void again(int index) {}

    /** The operation at this index has ended. */
    default void end(int index, OpResult result) {}

    /** Part of the files for the batch has been sent: {@code bytes} of {@code total}. */
    default void sent(long bytes, long total) {}

    /**
     * A read has no answer, but the program that was asked printed an error. Called before the batch returns.
     *
     * @param read the read without an answer
     * @param why the name of the program and its output
     */
    default void unanswered(Read<?> read, String why) {}

    /**
     * Returns a reason to stop waiting; empty to keep waiting. Called between two requests while the batch waits for the Kubernetes API. A
     * wait on a host is ended by an interrupt of its thread instead.
     */
    default String needless() {
        return "";
    }

    /**
     * Returns why the running operation cannot succeed any more; empty to keep waiting. Called every few seconds while a wait or a detached
     * program is under way, and may block. After a reason the operation has failed and the batch ends; a detached program goes on.
     *
     * @param lacking in a wait on the Kubernetes API, the names of the pods or nodes that lack the condition, each with its node
     */
    default String hopeless(Map<String, String> lacking) throws InterruptedException {
        return "";
    }

    /** A wait on the Kubernetes API has looked again, and says in one line what it still lacks and why. Called every few seconds. */
    default void sees(String what) {}

    /**
     * Pods that a wait on the Kubernetes API needs keep failing. Returns whether the wait is to end; the operation has then failed.
     *
     * @param why the pods with their reasons and the ends of their logs, in lines
     */
    default boolean givesUp(String why) {
        return false;
    }
}
