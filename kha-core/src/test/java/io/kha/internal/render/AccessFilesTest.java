package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.HttpProxy;
import io.kha.RegistryLogin;
import io.kha.Secret;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What kha writes of a proxy and of logins, it reads back. */
class AccessFilesTest {
    private static final String SIGNS = "aZ09%+:@'\"#\\$ ,=/é€";
    private static final String OTHERS = """
            version = 2
            [plugins."io.containerd.grpc.v1.cri".registry.configs."theirs.example.org".auth]
              auth = "YTpi"
            """;

    private final Random random = new Random(7);

    private String text() {
        return random.ints(1 + random.nextInt(12), 0, SIGNS.length())
                .mapToObj(i -> SIGNS.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private String user() {
        return "u" + text().replaceAll("[: ]", "");
    }

    private static void readsBack(HttpProxy proxy) {
        assertEquals(
                Optional.of(proxy),
                ProxyFiles.read(ProxyFiles.address(proxy, "salt").revealText(), ProxyFiles.dropIn(proxy)));
    }

    @Test
    void aProxy() {
        var plain = HttpProxy.at("http://[fd00::1]:3128");
        readsBack(plain);
        for (int i = 0; i < 200; i++) {
            readsBack(plain.user(user()).password(Secret.of(text())).noProxy(".example.org", "10." + i + ".0.0/16"));
        }
        assertEquals(Optional.empty(), ProxyFiles.read("export http_proxy=other", ""));
    }

    @Test
    void loginsButNotThoseOfOthers() {
        for (int i = 0; i < 200; i++) {
            var logins = Map.of(
                    "docker.io",
                    new RegistryLogin(user(), Secret.of(text())),
                    "registry.example.org:5000",
                    new RegistryLogin(user(), Secret.of(text().repeat(1 + i * 10))));
            assertEquals(logins, LoginFiles.inContainerd(LoginFiles.containerd(OTHERS, logins, "salt")));
            assertEquals(
                    logins,
                    LoginFiles.inDocker(LoginFiles.docker(logins, "salt").revealText()));
        }
        assertEquals(Map.of(), LoginFiles.inContainerd(OTHERS));
    }
}
