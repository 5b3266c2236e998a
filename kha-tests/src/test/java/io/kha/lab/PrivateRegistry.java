package io.kha.lab;

import com.sun.net.httpserver.Authenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import io.kha.RegistryLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The lab's images behind TLS and a login, where no host reaches them. As a registry it gives out tokens, as a mirror it asks for the password. */
final class PrivateRegistry extends Authenticator implements AutoCloseable {
    private static final int PORT = 5443;
    static final String REGISTRY = "registry.kha.test:" + PORT;
    static final String MIRROR = "mirror.kha.test:" + PORT;

    private final Path folder;
    private final ImageRegistry images;
    private volatile Map<String, RegistryLogin> logins = Map.of();
    private volatile String token = "";

    PrivateRegistry(Path archives, Path folder) throws IOException, GeneralSecurityException {
        this.folder = Files.createDirectories(folder);
        var server = OwnCertificate.server(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), PORT), "DNS:*.kha.test", folder);
        server.createContext("/token", this::token);
        images = new ImageRegistry(archives, folder.resolve("blobs"), server, this);
    }

    String certificate() throws IOException {
        return Files.readString(folder.resolve("crt"));
    }

    Set<String> pulled() {
        return images.pulled();
    }

    /** From now on only these logins count. */
    void accept(Map<String, RegistryLogin> logins) {
        this.logins = logins;
        token = UUID.randomUUID().toString();
    }

    private boolean hasPassword(HttpExchange exchange) {
        var login = logins.get(exchange.getRequestHeaders().getFirst("Host"));
        return login != null
                && has(
                        exchange,
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString((login.user() + ":"
                                                        + login.password().revealText())
                                                .getBytes(StandardCharsets.UTF_8)));
    }

    private static boolean has(HttpExchange exchange, String authorization) {
        return authorization.equals(exchange.getRequestHeaders().getFirst("Authorization"));
    }

    private void token(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            var known = hasPassword(exchange);
            exchange.sendResponseHeaders(known ? 200 : 401, 0);
            exchange.getResponseBody()
                    .write((known ? "{\"token\": \"" + token + "\"}" : "{}").getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public Authenticator.Result authenticate(HttpExchange exchange) {
        var mirror = MIRROR.equals(exchange.getRequestHeaders().getFirst("Host"));
        if (mirror ? hasPassword(exchange) : has(exchange, "Bearer " + token)) {
            return new Authenticator.Success(new HttpPrincipal("host", "lab"));
        }
        exchange.getResponseHeaders()
                .set(
                        "WWW-Authenticate",
                        mirror
                                ? "Basic realm=\"lab\""
                                : "Bearer realm=\"https://" + REGISTRY + "/token\",service=\"lab\"");
        return new Authenticator.Retry(401);
    }

    @Override
    public void close() {
        images.close();
    }
}
