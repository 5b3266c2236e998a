package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.regex.Pattern;

/** Somebody who does what kha's messages say, and nothing else. */
final class Operator {
    private static final Pattern COMMANDS = Pattern.compile("on (h\\d) run `([^`]+)`");

    /** Runs the commands of a remedy on the host that it names. */
    static void run(Site site, String remedy) {
        var found = COMMANDS.matcher(remedy);
        assertTrue(found.find(), remedy);
        var host = site.fleet.host(found.group(1));
        for (var command : found.group(2).split("; ")) {
            var words = List.of(command.split(" "));
            var last = words.get(words.size() - 1);
            switch (words.get(0)) {
                case "rm" -> words.subList(2, words.size()).forEach(host::delete);
                case "systemctl" -> host.stop(last);
                case "docker" -> host.removeContainer(last);
                default ->
                    site.fleet.changing(() -> assertTrue(
                            site.fleet.runProgram(host, words, new byte[0]).ok(), command));
            }
        }
    }
}
