package io.kha.internal.download;

import static org.junit.jupiter.api.Assertions.*;

import io.kha.internal.model.DownloadEnvironment;
import io.kha.internal.util.Urls;
import java.net.URI;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyVariablesTest {
    private static Network in(Map<String, String> variables) {
        return Network.direct().in(new DownloadEnvironment(variables));
    }

    @ParameterizedTest
    @CsvSource({
        "p.test:3128, http://p.test:3128",
        "HTTP://p.test/, http://p.test:1080",
        "https://p.test, https://p.test:443",
        "[fd00::1]:8, http://[fd00::1]:8",
        "CORP\\me:a+b%40c:%@p.test:8, http://CORP%5Cme:a%2Bb%40c%3A%25@p.test:8",
        "http://me@corp:a/b@p.test:8/, http://me%40corp:a%2Fb@p.test:8",
        "socks5h://me:x@p.test:8,",
        "http://p.test:99999,",
        "http://,"
    })
    void formsOfAProxy(String given, String read) {
        assertEquals(read, in(Map.of("HTTPS_PROXY", given)).environment().get("HTTPS_PROXY"));
    }

    @Test
    void lowerCaseWins_andAllProxyIsTheDefault() {
        assertEquals(
                Map.of("HTTPS_PROXY", "http://a:1", "HTTP_PROXY", "http://c:1", "NO_PROXY", ""),
                in(Map.of("https_proxy", "a:1", "HTTPS_PROXY", "b:1", "http_proxy", "", "All_Proxy", "c:1"))
                        .environment());
        assertTrue(in(Map.of("HTTPS_PROXY", "a:1"))
                .proxyFor(URI.create("http://a.test"))
                .isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "*, a.test, true",
        ".a.test, a.test, true",
        "'x, A.test. y', b.a.test, true",
        "*.a.test, b.a.test, true",
        "a.test, ba.test, false",
        "a.test:8, a.test:8, true",
        "a.test:8, a.test, false",
        "10.1.2.3/16, 10.1.9.9, true",
        "10.1.2.3, 10.1.2.4, false",
        "[::1], [::1], true",
        "',,<local>,.', 127.0.0.1, false"
    })
    void formsOfNoProxy(String list, String host, boolean direct) {
        var network = in(Map.of("HTTPS_PROXY", "p:1", "no_proxy", list));
        assertEquals(direct, network.proxyFor(URI.create("https://" + host)).isEmpty());
    }

    @Test
    void anyPasswordSurvives_andNoValueThrows() {
        var random = new Random(1);
        var letters = "a1:/@%+[].,*# ü\n";
        var server = URI.create("https://10.0.0.1");
        for (int i = 0; i < 2000; i++) {
            var built = new StringBuilder();
            random.ints(random.nextInt(9), 0, letters.length()).forEach(at -> built.append(letters.charAt(at)));
            var text = built.toString();
            var proxy = in(Map.of("HTTPS_PROXY", "me:" + Urls.escaped(text) + "@p:1"))
                    .proxyFor(server);
            assertEquals(text, proxy.orElseThrow().password().orElseThrow().revealText());
            var odd = in(Map.of("HTTP_PROXY", text, "HTTPS_PROXY", "p:1", "NO_PROXY", text));
            assertDoesNotThrow(() -> odd.environment() + " " + odd.proxyFor(server), text);
        }
    }
}
