package io.kha.internal.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.transport.CommandAnswer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script, with stand-ins for iptables and nft. */
class HostPortRulesTest {
    private static final String PORTMAP = "{\"type\": \"portmap\", \"capabilities\": {\"portMappings\": true}}";

    @TempDir
    Path folder;

    private Optional<HostPortRules> read(String iptables, String nft) throws IOException {
        Files.writeString(folder.resolve("10-flannel.conflist"), PORTMAP);
        var tools = "save() { " + iptables + "; }; nft() { " + nft + "; }\n";
        var script = HostPortRules.READ.argv().get(2).replaceAll("ip6?tables-save", "save");
        var process = new ProcessBuilder("sh", "-c", tools + script, "test", folder.toString()).start();
        try (var out = process.getInputStream()) {
            return HostPortRules.of(new CommandAnswer(0, new String(out.readAllBytes(), StandardCharsets.UTF_8), ""));
        }
    }

    @Test
    void rulesOfBothBackendsCount() throws IOException {
        var rules = read(
                        "echo '-A CNI-DN-1a -p tcp -m tcp --dport 8080 -j DNAT --to-destination 10.244.0.4:80';"
                                + " echo '-A INPUT -p tcp -m tcp --dport 80 -j ACCEPT'",
                        "echo table ip cni_hostport; echo udp dport 53 dnat to 10.244.0.5:53")
                .orElseThrow();
        assertTrue(rules.has("TCP", 8080));
        assertTrue(rules.has("UDP", 53));
        assertFalse(rules.has("TCP", 80));
        assertFalse(rules.has("TCP", 53));
        assertFalse(read(":", ":").orElseThrow().has("TCP", 8080));
    }

    @Test
    void nothingIsJudgedWithoutPortmapOrAWholeList() throws IOException {
        assertEquals(Optional.empty(), read("false", ":"));
        assertEquals(Optional.empty(), read(":", "false"));
        assertEquals(Optional.empty(), read("echo \"# Table 'nat' is incompatible\"", ":"));
        Files.writeString(folder.resolve("05-cilium.conflist"), "{\"type\": \"cilium-cni\"}");
        assertEquals(Optional.empty(), read(":", ":"));
    }
}
