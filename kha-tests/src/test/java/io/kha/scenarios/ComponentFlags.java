package io.kha.scenarios;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The flags of the real components, as lines of {@code PROGRAM NAME TYPE}. */
final class ComponentFlags {
    static final Path FILE = Path.of("src/test/resources/component-flags.txt");

    /** Kubernetes prints a flag's type after its name, and etcd its default. */
    private static final Pattern HELP =
            Pattern.compile("(?m)^ {2}(?:-\\w, | {4})?--([\\w-]+)(?: (\\S+))?(?: {2}.*| *)$");

    private ComponentFlags() {}

    static List<String> listed() throws IOException {
        return Files.readAllLines(FILE);
    }

    static List<String> of(LabPrograms programs) throws IOException, InterruptedException {
        var all = new ArrayList<String>();
        for (var name : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "etcd")) {
            var binary =
                    name.equals("etcd") ? programs.etcd() : programs.apiserver().resolveSibling(name);
            var process = new ProcessBuilder(binary.toString(), "--help")
                    .redirectErrorStream(true)
                    .start();
            var help = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            HELP.matcher(help)
                    .results()
                    .filter(flag -> !flag.group(1).matches("help|version"))
                    .forEach(flag -> all.add(
                            name + " " + flag.group(1) + " " + type(name, flag.group(2) == null ? "" : flag.group(2))));
        }
        return all;
    }

    private static String type(String program, String word) {
        if (!program.equals("etcd")) {
            return word.isEmpty() ? "bool" : word.replaceFirst("\\W.*", "").replaceFirst("^$", "string");
        }
        var value = word.replace("'", "");
        if (value.matches("true|false")) {
            return "bool";
        }
        return value.matches("\\d+") ? "int" : value.matches("\\d+(ms|[smh])") ? "duration" : "string";
    }
}
