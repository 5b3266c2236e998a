package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.Hosts;
import io.kha.testing.SimulatedFleet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

class GuessesTest {
    private static List<String> named(String pattern) {
        return Pattern.compile(pattern)
                .matcher(String.join("\n", Guesses.table().values()))
                .results()
                .map(it -> it.group(1))
                .distinct()
                .toList();
    }

    @Test
    void everyAdvisedCommandAndOptionExists() {
        var kha = Terminals.commandLine();
        named("`kha ([^`]+)`").forEach(line -> kha.parseArgs(line.split(" ", -1)));
        for (var option : named("`(-[\\w-]+)`")) {
            assertTrue(
                    kha.getSubcommands().values().stream()
                            .anyMatch(it -> it.getCommandSpec().optionsMap().containsKey(option)),
                    option);
        }
        kha.getSubcommands()
                .keySet()
                .forEach(name -> assertFalse(Guesses.table().containsKey(name), name));
    }

    @Test
    void everyAdvisedKeyExists() throws IOException {
        var schema = new ObjectMapper().readTree(Definition.schema());
        for (var key : named("<([^>]+)>")) {
            var node = schema;
            for (var part : key.replace("[]", "").split("\\.", -1)) {
                node = (node.has("properties") ? node.path("properties") : node.findPath("properties")).path(part);
            }
            assertFalse(node.isMissingNode(), key);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apply --config k0sctl.yaml          | --file
            apply --dry-run                     | kha plan
            apply --auto-approve                | --yes
            apply -auto-approve                 | --yes
            apply -var-file=prod.tfvars         | second YAML file
            plan -out=plan                      | two dashes
            init --pod-network-cidr=10.0.0.0/16 | CNI plugin
            upgrade plan                        | kha plan
            certs renew all                     | kha renew
            """)
    void aGuessIsRefusedWithAPointer(String line, String pointer) {
        var screen = new ByteArrayOutputStream();
        var terminal = Terminals.of(screen, SimulatedFleet.of(Hosts.range("10.0.0.11", 1)));

        assertEquals(Main.FAILED, Main.run(terminal, line.split(" ", -1)));

        var said = screen.toString(UTF_8).replaceAll("\\s+", " ");
        assertTrue(said.contains(pointer) && !said.contains("--confirm"), said);
    }
}
