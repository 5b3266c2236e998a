package io.kha.internal.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Programs;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Secrets that the definition does not have. */
class SecretFilterTest {
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1")
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.present()));

    private final SecretFilter filter = new SecretFilter(CLUSTER);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  password = \"#\"",
                "  auth = '#' ",
                "  authorization = [\"Basic #\"]",
                "{\"auths\": {\"r\": {\"auth\": \"#\", \"identitytoken\": \"#\"}}}",
                "msg=\"starting\" config=\"{\\\"password\\\":\\\"#\\\",\\\"user\\\":\\\"me\\\"}\"",
                "Auth:{Username:me Password:# }",
                "    - --oidc-client-secret=#",
                "FLAG: --etcd-password=\"#\"",
                "kubeadm join --token # --certificate-key #",
                "certificateKey: #",
                "client-key-data: #",
                "  - name: DB_PASSWORD\n    value: \"#\"",
                "Environment=\"AWS_SECRET_ACCESS_KEY=#\"",
                "Environment=HTTP_PROXY=http://me:#@proxy:3128",
                "-H \"Authorization: Bearer #\"",
                "Environment=\"HTTPS_PROXY=me:#@proxy:3128\"",
                "authorization: bearer #",
                "Authorization: Token #",
                "GET https://store.example.org/layer?sv=1&sig=#",
                "  authorization = \"token #\"",
                "//nas/a /mnt cifs user=me,pass=# 0 0",
                "auth_pass #",
                "passphrase=# db_pass=# apiKey=# private_key=#",
                "//nas/a /mnt cifs username=me,password=# 0 0",
                "keys: [{name: one, secret: #}]"
            })
    void aNameGivesASecretAway(String form) {
        var random = new Random(form.hashCode());
        for (int turn = 0; turn < 30; turn++) {
            var secret = random.ints(8 + random.nextInt(30), 0, 14)
                    .mapToObj(i -> "aZ09+=_-.!$%&*".substring(i, i + 1))
                    .collect(Collectors.joining("", "Q7", "7Q"));
            var text = "before\n" + form.replace("#", secret) + "\nafter\n";
            var clean = filter.text(text);
            assertFalse(clean.contains("Q7") || clean.contains("7Q"), clean);
            assertEquals(text.lines().count(), clean.lines().count(), clean);

            var taught = new SecretFilter(CLUSTER);
            taught.learn(text);
            assertEquals("cannot use ****** here", taught.text("cannot use " + secret + " here"), text);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "    - --enable-bootstrap-token-auth=true\n    - --token-auth-file=/etc/kubernetes/tokens.csv",
                "    - --authorization-mode=Node,RBAC\n    - --tls-private-key-file=/etc/kubernetes/pki/apiserver.key",
                "ETCD_INITIAL_CLUSTER_TOKEN=production",
                "automountServiceAccountToken: false\nauthorization:\n  mode: Webhook",
                "  password = \"\"\n  auth = ''\n  password: {file: system.proxy.password}",
                "E1226 failed to authorize: failed to fetch anonymous token: Get \"https://auth.docker.io/token\": timeout",
                "E1226 repository does not exist or may require authorization: server message: insufficient_scope",
                "Environment=HTTP_PROXY=proxy:3128 NO_PROXY=fd00::1,a@b",
                "E1226 open /etc/passwd: no such file; invalid bearer token, Token has expired",
                "id=0b8f3c1d5e7a9b2c4d6e8f0a1b3c5d7e9f2a4b6c8d0e1f3a5b7c9d2e4f6a8b0c image=registry.k8s.io/pause:3.10"
            })
    void whatExplainsAFailureStays(String text) {
        filter.learn(text);
        assertEquals(text, filter.settings(text));
    }

    @Test
    void aSettingWithoutQuotesGoesToTheEndOfItsLine() {
        assertEquals("password: ******\nuser: me", filter.settings("password: two words\nuser: me"));
        assertEquals("token: ******\n", filter.settings("token: letters\n"));
        assertEquals(" token: |\n  ******\n user: me", filter.settings(" token: |\n  two\n  lines\n user: me"));
    }

    @Test
    void keysAndSignedTokensAreKnownByTheirForm() {
        var bytes = new byte[118];
        new Random(1).nextBytes(bytes);
        var lines =
                Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END EC PRIVATE KEY-----";
        var log = lines.lines().map(line -> "stdout F " + line + "\n").collect(Collectors.joining());
        assertEquals("stdout F ******\n".repeat(3) + "stdout F -----END EC PRIVATE KEY-----\n", filter.text(log));
        assertEquals("with eyJ****** at", filter.text("with eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJhIn0.c2ln-_ at"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "aA", "\\", " ", "token=\"", "token=,", "name: pass", "eyJ", "a+", "\n", "secret:"})
    void aLongLineTakesNoLongerThanManyShortOnes(String piece) {
        var text = piece.repeat(100_000 / piece.length());
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> filter.settings(text));
    }
}
