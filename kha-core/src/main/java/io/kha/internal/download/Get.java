package io.kha.internal.download;

import io.kha.HttpProxy;
import io.kha.Secret;
import io.kha.internal.download.Failed.Reason;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.Libraries;
import io.kha.internal.util.RetryAfter;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.TruncatedChunkException;

/** One GET with its redirects. Every failure is a {@link Failed} that says what to do. */
final class Get implements AutoCloseable {
    private static final int REDIRECTS = 10;
    private static final String TELL = "downloadEnvironment(System.getenv())";

    private final URI first;
    private final Network network;
    private final Watcher watcher;
    private URI address;
    private Exchange exchange;

    Get(URI address, Network network, Watcher watcher) {
        this.first = address;
        this.address = address;
        this.network = network;
        this.watcher = watcher;
        this.exchange = new Exchange(address, network, watcher);
    }

    /** Returns a response with the status 200 or, if there are headers that ask for a range, 206 or 416. */
    Exchange send(Map<String, String> range) throws Failed {
        for (int redirects = 0; redirects <= REDIRECTS; redirects++) {
            ask(range);
            var status = exchange.status();
            if (status == 200 || (!range.isEmpty() && (status == 206 || status == 416))) {
                return exchange;
            }
            if (!Set.of(301, 302, 303, 307, 308).contains(status)) {
                throw refusal(server());
            }
            close();
            address = target(exchange.header("location"));
            exchange = new Exchange(address, network, watcher);
        }
        throw Failed.lasting("it is redirected more than " + REDIRECTS + " times", "check the address");
    }

    /** Reads from the body. */
    int read(byte[] into) throws Failed {
        try {
            return exchange.read(into);
        } catch (IOException e) {
            var what = "the download from " + server() + " broke off";
            throw because(Failed.passing(what, reason(e), "check the network, and try again"), e);
        }
    }

    private URI target(String location) throws Failed {
        URI target;
        try {
            target = address.resolve(new URI(location.startsWith("?") ? address.getRawPath() + location : location));
        } catch (URISyntaxException _) {
            throw noTarget();
        }
        if (location.isEmpty() || !Addresses.isValid(target)) {
            throw noTarget();
        }
        if (Addresses.isTls(address) && !Addresses.isTls(target)) {
            throw Failed.lasting(
                    server() + " redirects from https to " + Addresses.shown(target) + ", which kha does not follow",
                    "have the server redirect to https");
        }
        return target;
    }

    private Failed noTarget() {
        return Failed.lasting(server() + " redirects, but not to a valid http or https address", "check the server");
    }

    private void ask(Map<String, String> range) throws Failed {
        var headers = new HashMap<>(range);
        headers.putAll(Map.of("Accept", "*/*", "Accept-Encoding", "identity", "Connection", "close"));
        network.loginFor(address)
                .filter(_ -> !isElsewhere())
                .ifPresent(login -> headers.put("Authorization", "Basic " + basic(login.user(), login.password())));
        try {
            exchange.send(headers);
        } catch (IOException e) {
            requireTunnel();
            throw because(unreached(e), e).ofTls(e instanceof SSLException);
        } catch (LinkageError e) {
            throw Libraries.mismatch(e);
        }
        requireTunnel();
    }

    /** Fails if the proxy has refused the tunnel. */
    private void requireTunnel() throws Failed {
        if (exchange.isSent() || !exchange.hasResponse() || exchange.status() == 200) {
            return;
        }
        if (exchange.status() == 407) {
            throw refusal(firstHop());
        }
        var what = firstHop() + " does not connect to " + Addresses.hostAndPort(address);
        var said = "status " + exchange.status();
        var remedy = "check that the proxy allows and reaches this server";
        throw exchange.status() >= 500 ? Failed.passing(what, said, remedy) : Failed.lasting(what, said, remedy);
    }

    private String firstHop() {
        return network.proxyFor(address)
                .map(proxy -> "the proxy " + Addresses.hostAndPort(Network.address(proxy)))
                .orElse(server());
    }

    /** RFC 7617. */
    static String basic(String user, Secret password) {
        return Base64Text.encode(user + ":" + password.revealText());
    }

    private boolean isElsewhere() {
        return !Addresses.origin(address).equals(Addresses.origin(first));
    }

    private String server() {
        return Addresses.hostAndPort(address) + (isElsewhere() ? ", to which it is redirected," : "");
    }

    private Failed refusal(String who) {
        var status = exchange.status();
        var wait = RetryAfter.of(exchange::header);
        var later = "try again " + (wait.isZero() ? "later" : "in " + wait.toSeconds() + " s") + ", or use a mirror";
        var said = "status " + status;
        var reason = switch (status) {
            case 401, 403 -> new Reason(who + " refuses access", said, accessRemedy());
            case 404, 410 -> new Reason(who + " has no such file", said, "check the version and the address");
            case 407 -> proxyRefusal(exchange.headers("proxy-authenticate"), said);
            case 429 -> new Reason(who + " limits the rate of requests", said, later);
            default -> new Reason(who + " answers with the " + said, "", status < 500 ? "check the address" : later);
        };
        return Failed.ofStatus(reason, status, wait, first);
    }

    private Reason proxyRefusal(String challenges, String said) {
        var schemes = Stream.of(challenges.replaceAll("\"[^\"]*\"", "").split(",", -1))
                .map(challenge -> challenge.strip().split(" ", -1)[0])
                .filter(word -> word.matches("[\\w-]{1,20}"))
                .toList();
        if (!schemes.isEmpty() && schemes.stream().noneMatch("Basic"::equalsIgnoreCase)) {
            return new Reason(
                    "the proxy accepts only " + String.join(" or ", schemes)
                            + " authentication, and kha supports only Basic",
                    said,
                    "use a local proxy that logs in for you, such as Px or Cntlm, or use a mirror");
        }
        return network.proxyFor(address).flatMap(HttpProxy::user).isPresent()
                ? new Reason("the proxy rejects the credentials", said, "check its user and password")
                : new Reason("the proxy requires credentials", said, "set its user and password");
    }

    private String accessRemedy() {
        if (network.loginFor(first).isEmpty()) {
            return "check the address, and whether it needs credentials";
        }
        return isElsewhere()
                ? "credentials are not sent after a redirect to another server, so use that server's address"
                : "check the user and the password";
    }

    private Failed unreached(IOException e) {
        if (e instanceof ClientProtocolException || e instanceof MessageConstraintException) {
            return Failed.lasting("the server does not speak HTTP", reason(e), "check the address and its port");
        }
        var peer = exchange.hasResponse() ? server() : firstHop();
        if (e instanceof SSLHandshakeException && e.getCause() instanceof CertificateException) {
            Throwable root = e;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            return Failed.lasting(
                    "the certificate of " + peer + " is not trusted",
                    reason(root),
                    "check the address, or add its CA to "
                            + (network.machine().isPresent()
                                    ? "the system's trust store or to the file that SSL_CERT_FILE names"
                                    : "Java's trust store with `keytool -importcert -cacerts` (an installed kha has its own keytool in runtime/bin). To trust the system's CAs, call "
                                            + TELL));
        }
        return Failed.passing(peer + " cannot be reached", reason(e), "check the network" + proxyRemedy());
    }

    private String proxyRemedy() {
        if (!network.lacksProxy(address)) {
            return " and the settings of the proxy";
        }
        return ", or set a mirror in the definition's downloads, or a proxy there or in "
                + (Addresses.isTls(address) ? "HTTPS_PROXY" : "HTTP_PROXY (HTTPS_PROXY is for https)")
                + (network.machine().isPresent() ? "" : ", which needs " + TELL);
    }

    private String reason(Throwable e) {
        return switch (e) {
            case UnknownHostException _ -> "its name is not found";
            case ConnectTimeoutException _ -> "connect timed out";
            case SocketTimeoutException _ ->
                "no answer for " + Math.max(1, network.stall().toSeconds()) + " s";
            case ConnectionClosedException _, TruncatedChunkException _ -> "the answer was cut off";
            default -> Shown.reason(e.getMessage() == null ? e.toString() : e.getMessage());
        };
    }

    private static Failed because(Failed failed, IOException cause) {
        failed.initCause(cause);
        return failed;
    }

    @Override
    public void close() {
        exchange.close();
    }
}
