package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * kha finds the hosts and logins in an inventory that {@code ansible-inventory} finds, or names what it does not take. {@code KHA_INVENTORIES}
 * may name a folder with further inventories, files or folders, whose names begin with {@code hosts} or {@code inventory}.
 */
@Tag("proof")
class AnsibleAgreesTest {
    private static final String OWN = "../kha-core/src/test/resources/inventories";

    static List<Path> inventories() throws IOException {
        var found = new ArrayList<Path>();
        for (var folder : Stream.of(OWN, System.getenv("KHA_INVENTORIES"))
                .filter(Objects::nonNull)
                .toList()) {
            try (var files = Files.walk(Path.of(folder))) {
                files.filter(file -> file.getFileName().toString().matches("(hosts|inventory).*"))
                        .sorted()
                        .forEach(found::add);
            }
        }
        return found;
    }

    @ParameterizedTest
    @MethodSource("inventories")
    void bothFindTheSameHostsAndLogins(Path file) throws Exception {
        var ansible = new ProcessBuilder("ansible-inventory", "--list", "-i", file.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var judge = new ObjectMapper().readTree(ansible.getInputStream());
        assertEquals(0, ansible.waitFor(), "ansible-inventory --list -i " + file);
        var inventory = Inventory.read(file);
        System.out.println(file + ": " + inventory);
        inventory.warnings().forEach(warning -> System.out.println("    " + warning));
        assertTrue(judge.has("all"));
        judge.properties().stream()
                .map(Map.Entry::getKey)
                .filter(group -> !group.equals("_meta"))
                .forEach(group -> {
                    var expected = new TreeSet<String>();
                    members(judge, group)
                            .forEach(name -> expected.add(
                                    login(name, judge.at("/_meta/hostvars").path(name), inventory)));
                    assertEquals(
                            expected,
                            new TreeSet<>(inventory.group(group).stream()
                                    .map(host -> login(host, inventory))
                                    .toList()),
                            group);
                });
    }

    private static Set<String> members(JsonNode judge, String group) {
        var members = new TreeSet<String>();
        judge.path(group).path("hosts").forEach(host -> members.add(host.asString("")));
        judge.path(group).path("children").forEach(child -> members.addAll(members(judge, child.asString(""))));
        return members;
    }

    private static String login(Host host, Inventory inventory) {
        return "%s@%s:%d with %s is %s"
                .formatted(
                        inventory.user(host).orElse(""),
                        inventory.loginAddress(host).orElse(host.address()),
                        host.port(),
                        inventory.keyFile(host).orElse(""),
                        host.address());
    }

    private static String login(String name, JsonNode variables, Inventory inventory) {
        var target = value(variables, inventory, name, "ansible_ssh_host", "ansible_host")
                .toLowerCase(Locale.ROOT);
        int at = target.indexOf('@'); // which ssh reads
        var address = target.substring(at + 1);
        return "%s@%s:%s with %s is %s"
                .formatted(
                        value(
                                variables,
                                inventory,
                                target.substring(0, Math.max(at, 0)),
                                "ansible_ssh_user",
                                "ansible_user"),
                        address,
                        value(variables, inventory, "22", "ansible_ssh_port", "ansible_port"),
                        value(variables, inventory, "", "ansible_ssh_private_key_file", "ansible_private_key_file"),
                        value(variables, inventory, address, "ip"));
    }

    private static String value(JsonNode variables, Inventory inventory, String otherwise, String... names) {
        var name = Stream.of(names).filter(variables::has).findFirst().orElse("");
        var value = variables.path(name).asString(otherwise);
        if (value.contains("{{")) {
            assertTrue(inventory.warnings().toString().contains(name + " is not imported"), name);
            return otherwise;
        }
        return value;
    }
}
