package io.kha.internal.simulation.scripts;

import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.diagnosis.Listing;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What {@code diagnose.sh} answers. Called with the fleet's lock held. */
final class DiagnoseScript {
    private DiagnoseScript() {}

    static CommandAnswer run(SimulatedHost host, List<String> words) {
        if (words.get(0).equals("list")) {
            var wanted = new Listing(words.subList(1, words.size())).matcher();
            return Program.ok(files(host).entrySet().stream()
                    .filter(file -> wanted.test(file.getKey()))
                    .map(file -> bytes(file.getValue()).length + " 0 " + file.getKey() + "\n")
                    .collect(Collectors.joining()));
        }
        var answer = answer(host, words.subList(2, words.size()));
        var said = answer.out() + answer.err();
        if (words.get(0).equals("distinct")) {
            var first = new LinkedHashMap<String, String>();
            said.lines().forEach(line -> first.putIfAbsent(line.replaceAll("\\d[\\da-f]*", ""), line + "\n"));
            said = String.join("", first.values());
        }
        var all = bytes(said);
        int kept = Math.min(all.length, Integer.parseInt(words.get(1)));
        return new CommandAnswer(answer.exit(), new String(all, all.length - kept, kept, StandardCharsets.UTF_8), "");
    }

    private static CommandAnswer answer(SimulatedHost host, List<String> argv) {
        var last = argv.getLast();
        return switch (argv.getFirst()) {
            case "tail" ->
                Program.ok(last.startsWith(Notes.RUNS) ? files(host).getOrDefault(last, "") : host.text(last));
            case "cat", "df", "uname", "ip" -> FleetParts.of(host).runProgram(host, argv, new byte[0]);
            case "ls" ->
                Program.ok(host.below(last).stream().map(path -> path + "\n").collect(Collectors.joining()));
            case "journalctl" -> Program.ok(host.text("/var/log/journal/" + last.replaceFirst(".*=", "")));
            case "docker", "systemctl" -> Program.ok("");
            default -> Defaults.unknown(argv);
        };
    }

    /** The host's files, and the outputs of its detached commands. */
    private static Map<String, String> files(SimulatedHost host) {
        var files = new LinkedHashMap<String, String>();
        HostParts.of(host).files.below("").stream()
                .filter(HostParts.of(host).files::isFile)
                .forEach(path -> files.put(path, host.text(path)));
        HostParts.of(host).runs.all().forEach((id, run) -> files.put(Notes.RUNS + id + "/output", run.tail()));
        return files;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
