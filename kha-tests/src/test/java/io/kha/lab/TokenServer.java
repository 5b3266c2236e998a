package io.kha.lab;

import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/** As much of an OpenID Connect issuer as an apiserver asks: its configuration and its key, behind TLS. */
final class TokenServer implements AutoCloseable {
    private final HttpsServer server;
    private final KeyPair signing;
    private final String url;
    private final String certificate;

    TokenServer(String address, Path folder) throws IOException, GeneralSecurityException {
        server = OwnCertificate.server(new InetSocketAddress(address, 0), "IP:" + address, folder);
        certificate = Files.readString(folder.resolve("crt"));
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        signing = generator.generateKeyPair();
        url = "https://" + address + ":" + server.getAddress().getPort();
        var key = (RSAPublicKey) signing.getPublic();
        serve("/.well-known/openid-configuration", "{'issuer': '%s', 'jwks_uri': '%s/keys'}".formatted(url, url));
        serve(
                "/keys",
                "{'keys': [{'kty': 'RSA', 'alg': 'RS256', 'use': 'sig', 'kid': '1', 'n': '%s', 'e': '%s'}]}"
                        .formatted(encoded(key.getModulus()), encoded(key.getPublicExponent())));
        server.start();
    }

    private void serve(String path, String answer) {
        server.createContext(path, exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(json(answer));
            }
        });
    }

    String url() {
        return url;
    }

    String certificate() {
        return certificate;
    }

    /** An ID token of an hour for the user {@code ada} of the group {@code staff}. */
    String token(String audience) throws GeneralSecurityException {
        var claims = "{'iss': '%s', 'aud': '%s', 'sub': 'ada', 'groups': ['staff'], 'exp': %d}"
                .formatted(url, audience, Instant.now().getEpochSecond() + 3600);
        var signed = encoded(json("{'alg': 'RS256', 'kid': '1'}")) + "." + encoded(json(claims));
        var signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(signing.getPrivate());
        signature.update(signed.getBytes(StandardCharsets.UTF_8));
        return signed + "." + encoded(signature.sign());
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static String encoded(BigInteger number) {
        var bytes = number.toByteArray();
        return encoded(Arrays.copyOfRange(bytes, bytes[0] == 0 ? 1 : 0, bytes.length));
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
