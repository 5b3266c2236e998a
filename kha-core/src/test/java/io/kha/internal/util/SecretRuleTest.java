package io.kha.internal.util;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Trees and texts follow the same rule. */
class SecretRuleTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cookieSecret: #",
                "db: {adminPass: #}",
                "n8n: {encryptionKey: #}",
                "users: [{apiKey: #}]",
                "env: [{name: DB_PASSWORD, value: #}]",
                "env:\n- name: SECRET_KEY_BASE\n  value: '#'",
                "args: [--client-secret=#]",
                "dsn: postgres://app:#@db/shop",
                "app.ini: |\n  [db]\n  password = #\n",
                "tls:\n  key: |\n    -----BEGIN PRIVATE KEY-----\n    #\n    -----END PRIVATE KEY-----\n"
            })
    void itIsFoundInATreeAndInItsTexts(String form) {
        var text = form.replace("#", "Zq7vX2mK9pLw");
        var tree = YamlTrees.read(text).getFirst();
        assertTrue(SecretRule.inTree("", tree).contains("Zq7vX2mK9pLw"));
        for (var masked : List.of(
                SecretRule.maskedTree(tree).toString(),
                SecretRule.masked(text),
                SecretRule.masked(tree.toPrettyString()))) {
            assertFalse(masked.contains("Zq7v"), masked);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auth: {existingSecret: shop-db, enabled: true, password: '', token: null}",
                "{auth: {}, secret: [], imagePullSecret: hub, mountToken: 'false'}",
                "env: [{name: KEYCLOAK_HOST, value: login}, {name: TOKEN_FILE, value: token}, {name: TLS_KEY, value: /tls/key}]",
                "env: [{name: DB_PASSWORD, value: $(OTHER)}, {name: ALLOW_EMPTY_PASSWORD, value: 'yes'}]",
                "{repo: 'ssh://git@example.org/shop', image: 'oci://example.org@sha256:00', key: role}"
            })
    void whatIsNoSecretStays_andSoDoesItsJson(String text) {
        var tree = YamlTrees.read(text).getFirst();
        assertEquals(tree, SecretRule.maskedTree(tree));
        assertEquals(tree.toPrettyString(), SecretRule.masked(tree.toPrettyString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "RSA ", "EC ", "OPENSSH ", "ENCRYPTED "})
    void aPrivateKeyIsKnownInBase64_andACertificateIsNone(String kind) {
        var base64 = Base64.getEncoder();
        var key = "-----BEGIN " + kind + "PRIVATE KEY-----\nAAAA";
        assertTrue(SecretRule.looksSecret("key", base64.encodeToString(key.getBytes(UTF_8))));
        assertFalse(SecretRule.looksSecret("ca", base64.encodeToString("-----BEGIN CERTIFICATE-----".getBytes(UTF_8))));
    }

    @Test
    void allDataOfASecretIsMasked() {
        var secret = "{kind: Secret, metadata: {name: db}, stringData: {user: '%s'}}";
        assertEquals(
                YamlTrees.read(secret.formatted(SecretRule.MASK)).getFirst(),
                SecretRule.maskedTree(YamlTrees.read(secret.formatted("ada")).getFirst()));
    }

    @Test
    void maskedLinesKeepTheirPlaces() {
        var pieces = List.of(
                "\n",
                "\r",
                "\r\n",
                " ",
                "token: ",
                "|",
                "\"",
                "a",
                "name: KEY",
                "value: ",
                "-----BEGIN PRIVATE KEY-----");
        var random = new Random(63);
        for (int turn = 0; turn < 2000; turn++) {
            var text = random.ints(12, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
            assertEquals(text.lines().count(), SecretRule.maskedLines(text).size(), text);
        }
    }
}
