package io.kha.internal.recipe.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.util.Ip;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NameServersTest {
    private static final List<String> OTHERS = List.of(
            "", "# nameserver 10.9.9.9", "; nameserver 10.9.9.9", "search nameserver", "nameserver", "nameserver x");

    private static String address(Random random, int number) {
        return random.nextBoolean() ? "10.0." + random.nextInt(256) + "." + number : "fd00::" + (number + 1);
    }

    @Test
    void theFirstThreeServersAreFoundAmongOtherLines() {
        var random = new Random(1);
        for (int round = 0; round < 200; round++) {
            var servers = new ArrayList<String>();
            var text = new StringBuilder();
            for (int i = random.nextInt(6); i > 0; i--) {
                servers.add(address(random, i));
                text.append(OTHERS.get(random.nextInt(OTHERS.size())))
                        .append(random.nextBoolean() ? "\nnameserver " : "\n nameserver\t")
                        .append(servers.getLast())
                        .append(List.of("\n", " # ours\n", "\r\n").get(random.nextInt(3)));
            }
            assertEquals(
                    servers.stream().limit(3).toList(),
                    NameServers.parse("", text.toString()).servers().stream()
                            .map(Object::toString)
                            .toList(),
                    text::toString);
        }
    }

    @Test
    void aServersAddressIsFoundInEveryFormOfTheDefinition() {
        var random = new Random(2);
        for (int round = 0; round < 200; round++) {
            var address = address(random, round);
            assertEquals(address, Ip.host(address));
            var server = List.of("", "https://").get(random.nextInt(2))
                    + Ip.bracketed(address)
                    + List.of("", ":53", "/k8s", ":5000/a:b").get(random.nextInt(4));
            assertEquals(address, Ip.host(server), server);
        }
    }
}
