package io.kha.internal.userfiles;

import io.kha.internal.util.RetryAfter;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/** A GET by the JDK's client, which follows Java's proxy properties. It waits once for a Retry-After. */
final class JdkGet {
    private static final int CONNECT = 10_000;
    private static final int READ = 30_000;

    private JdkGet() {}

    static HttpURLConnection send(URI url, Supplier<Optional<SSLSocketFactory>> otherTls, Consumer<String> notices)
            throws IOException, InterruptedException {
        try {
            return answered(url, Optional.empty(), notices);
        } catch (SSLException e) {
            return answered(url, Optional.of(otherTls.get().orElseThrow(() -> e)), notices);
        }
    }

    private static HttpURLConnection answered(URI url, Optional<SSLSocketFactory> tls, Consumer<String> notices)
            throws IOException, InterruptedException {
        var connection = open(url, tls);
        int status = connection.getResponseCode();
        var wait = RetryAfter.of(name -> Objects.requireNonNullElse(connection.getHeaderField(name), ""));
        if ((status != 429 && status != 503) || wait.isZero() || wait.compareTo(RetryAfter.LONGEST) > 0) {
            return connection;
        }
        connection.disconnect();
        notices.accept(RetryAfter.notice(wait, url));
        Thread.sleep(wait.toMillis());
        return open(url, tls);
    }

    private static HttpURLConnection open(URI url, Optional<SSLSocketFactory> tls) throws IOException {
        var connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setConnectTimeout(CONNECT);
        connection.setReadTimeout(READ);
        if (connection instanceof HttpsURLConnection secure) {
            tls.ifPresent(secure::setSSLSocketFactory);
        }
        return connection;
    }
}
