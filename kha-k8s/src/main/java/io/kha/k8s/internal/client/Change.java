package io.kha.k8s.internal.client;

import io.kha.internal.objects.Doc;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Op;
import io.kha.transport.OpResult;

/**
 * Carries out a request that changes something. Made twice it is done once: creating what exists and deleting what does not count as
 * done; whether what exists is what was meant is for the step's second look.
 */
public record Change(RetriedRequests reach) {
    private static final int LIMIT = 4096;

    /** Sends it; {@code again} is run each time before it is sent once more, and keeps it back by an exception. */
    public OpResult carryOut(Op.Api op, Runnable again) throws InterruptedException {
        var request =
                Request.of(op.method(), op.path(), op.contentType(), op.body().inline());
        var answer = reach.ask(request, again);
        if (answer.status() / 100 == 2 || already(op, answer)) {
            return new OpResult(0, "", "");
        }
        var message = Doc.parse(answer.body()).text("message");
        var status = "HTTP " + answer.status() + ": ";
        return new OpResult(1, "", status + end(message.isEmpty() ? answer.body() : message, LIMIT - status.length()));
    }

    private static boolean already(Op.Api op, ApiAnswer answer) {
        var reason = Doc.parse(answer.body()).text("reason");
        return (op.method().equals("POST") && reason.equals("AlreadyExists"))
                || (op.method().equals("DELETE") && reason.equals("NotFound"));
    }

    static String end(String text) {
        return end(text, LIMIT);
    }

    private static String end(String text, int limit) {
        return text.substring(Math.max(0, text.length() - limit));
    }
}
