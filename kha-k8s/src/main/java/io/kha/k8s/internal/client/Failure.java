package io.kha.k8s.internal.client;

import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * A request that had no answer by one way.
 *
 * @param where the address it was sent to
 * @param why what went wrong
 */
record Failure(String where, IOException why) {
    private static final Failure NO_HOST = new Failure("", new IOException("no host to connect through"));

    /** The exception that ended a request on another thread; an error is thrown as it is. */
    static IOException cause(ExecutionException e) {
        if (e.getCause() instanceof Error error) {
            throw error;
        }
        return e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
    }

    /** The exception for a request that had no answer by any way. */
    static TransportException exception(Request request, List<Failure> failures) {
        var open = !request.repeatable();
        var last = failures.isEmpty() ? NO_HOST : failures.getLast();
        return new TransportException(
                kind(failures),
                "kubernetes-api",
                request.method() + " " + request.path()
                        + (last.tooLarge() ? " had an answer that is too large: " : " had no answer: ")
                        + words(failures)
                        + (open
                                ? "; the request may have been carried out: read the object before you repeat the request"
                                : ""),
                last.why);
    }

    /** The causes of all failures, each named once. */
    static String words(List<Failure> failures) {
        return (failures.isEmpty() ? List.of(NO_HOST) : failures)
                .stream().map(Failure::toString).distinct().collect(Collectors.joining("; "));
    }

    /** The same without the tunnel's host, so that an address which refuses all hosts has one short reason. */
    Failure fromAnyHost() {
        return why.getCause() instanceof TransportException tunnel
                        && tunnel.kind() == Kind.UNREACHABLE
                        && tunnel.getCause() instanceof IOException reason
                ? new Failure(where, reason)
                : this;
    }

    private static Kind kind(List<Failure> failures) {
        if (failures.stream().anyMatch(Failure::untrusted)) {
            return Kind.HOST_KEY;
        }
        if (failures.stream().anyMatch(Failure::tooLarge)) {
            return Kind.PROTOCOL; // not one of those that are tried again
        }
        return failures.stream().anyMatch(Failure::timedOut) ? Kind.TIMEOUT : Kind.UNREACHABLE;
    }

    private boolean timedOut() {
        return why instanceof InterruptedIOException;
    }

    private boolean tooLarge() {
        return why instanceof TooLarge;
    }

    private boolean untrusted() {
        return why instanceof SSLPeerUnverifiedException
                || (why instanceof SSLHandshakeException && why.getCause() instanceof CertificateException);
    }

    /** The reason why the certificate is not valid now, whoever signed it; null when it is. */
    private @Nullable String untimely() {
        for (Throwable each = why; each != null; each = each.getCause()) {
            if (each instanceof CertificateExpiredException) {
                return "the apiserver's certificate has expired (" + each.getMessage()
                        + "): on that master run kubeadm certs renew apiserver, and restart the apiserver";
            }
            if (each instanceof CertificateNotYetValidException) {
                return "the apiserver's certificate is not valid yet (" + each.getMessage()
                        + "): correct the clocks of that master and of this machine";
            }
        }
        return null;
    }

    private String words() {
        var untimely = untimely();
        if (untimely != null) {
            return untimely;
        }
        if (untrusted()) {
            return "the certificate was not issued by this cluster (" + why.getMessage() + ")";
        }
        if (timedOut()) {
            return "no answer in time (" + why.getMessage() + ")";
        }
        if (why instanceof SSLException) {
            return "TLS failed (" + why.getMessage() + ")";
        }
        if (why instanceof ConnectException && why.getCause() instanceof ConnectException refused) {
            return String.valueOf(refused.getMessage()); // OkHttp's own words name an address that was not used
        }
        return why.getMessage() == null ? why.getClass().getSimpleName() : why.getMessage();
    }

    @Override
    public String toString() {
        return where.isEmpty() ? words() : where + ": " + words();
    }
}
