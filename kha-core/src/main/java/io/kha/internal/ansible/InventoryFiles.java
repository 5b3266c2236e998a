package io.kha.internal.ansible;

import io.kha.Problem;
import io.kha.internal.definition.HostRange;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/** Reads an inventory's file, INI or YAML, and the folders group_vars and host_vars beside it. No problem repeats a variable's value. */
final class InventoryFiles {
    private static final Pattern SECTION = Pattern.compile("\\[([^:\\]\\s]+)(?::(\\w+))?]\\s*(?:[#;].*)?");
    private static final Pattern WITH_PORT = Pattern.compile("((?:[^:\\[]|\\[[^]]*])++):(\\d+)");
    private static final Pattern WORD = Pattern.compile("\\G\\s*+((?:[^\\s\"'#]++|\"[^\"]*+\"|'[^']*+')++)");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

    private final Groups groups = new Groups();
    private final List<Problem> problems;
    private final Path file;

    private InventoryFiles(Path file, List<Problem> problems) {
        this.file = file;
        this.problems = problems;
    }

    static Groups read(Path file, List<Problem> problems) {
        var files = new InventoryFiles(file, problems);
        files.text(file).ifPresent(files::inventory);
        // kubespray makes this group itself, and keeps most variables in its folder.
        Stream.of("kube_control_plane", "kube_node")
                .filter(files.groups.groups::containsKey)
                .toList()
                .forEach(role -> files.groups.group("k8s_cluster").children.add(role));
        files.groups.groups.forEach((name, group) -> files.beside("group_vars", name, group.beside));
        files.groups.hosts.forEach((name, host) -> files.beside("host_vars", name, host.beside));
        return files.groups;
    }

    private void error(Object where, String what, String remedy) {
        problems.add(Problem.error(where.toString(), what, remedy));
    }

    private Optional<String> text(Path path) {
        var given = GivenFile.read(path, 16 << 20);
        if (!given.trouble().isEmpty()) {
            error(
                    path,
                    given.trouble().replace(": " + path, ""),
                    path.equals(file)
                            ? "name the file that lists the hosts, such as inventory.ini or hosts.yaml"
                            : "correct that, or move the file away");
            return Optional.empty();
        }
        var garbled = GivenText.trouble(given.bytes());
        if (garbled.isPresent()) {
            error(path, garbled.get(), GivenText.REMEDY);
            return Optional.empty();
        }
        var text = GivenText.of(given.bytes());
        if (text.startsWith("$ANSIBLE_VAULT") && path.equals(file)) {
            error(path, "the inventory is encrypted", "give kha a decrypted copy");
            return Optional.empty();
        }
        if (text.startsWith("$ANSIBLE_VAULT")) {
            problems.add(Problem.warning(
                    path.toString(),
                    "the file is encrypted, so its variables are not taken",
                    "give kha a decrypted copy if they name hosts or logins"));
            return Optional.empty();
        }
        return Optional.of(text);
    }

    private Map<String, Node> yaml(Path path, String text) {
        try {
            var root = Nodes.parse(text);
            if (!(root instanceof MappingNode) && !Nodes.isEmpty(root)) {
                error(path, "the file is not a mapping of YAML", "write name: value on each line");
            }
            return Nodes.fields(root);
        } catch (IllegalArgumentException e) {
            error(path, String.valueOf(e.getMessage()), "correct the file");
            return Map.of();
        }
    }

    private void inventory(String text) {
        var first = text.lines()
                .map(String::strip)
                .filter(line -> !line.matches("|[#;].*"))
                .findFirst()
                .orElse("");
        if (text.startsWith("#!") || first.startsWith("plugin:")) {
            error(
                    file,
                    "the inventory is a program or a plugin, which kha does not run",
                    "save the output of ansible-inventory --list --yaml, and name that file");
        } else if (first.matches("---.*|\\{.*|\\S+:(\\s+[#&{].*)?")) {
            var read = Collections.<Node>newSetFromMap(new IdentityHashMap<>());
            yaml(file, text).forEach((name, group) -> group(name, group, read));
        } else {
            ini(text);
        }
    }

    /** @param above the groups that this one is in, since an alias can lead back to them */
    private void group(String name, Node node, Set<Node> above) {
        var group = groups.group(name);
        var where = file + ", group " + Shown.plain(name);
        if (!above.add(node) || above.size() > 30) {
            error(where, "groups contain each other in a circle", "remove one of them from the other's children");
            return;
        }
        if (!(node instanceof MappingNode) && !Nodes.isEmpty(node)) {
            error(where, "the group is not a mapping", "write hosts, children or vars below it");
        }
        Nodes.fields(node).forEach((key, value) -> {
            var entries = Nodes.fields(value);
            if (!key.matches("hosts|children|vars") || !(value instanceof MappingNode || Nodes.isEmpty(value))) {
                error(
                        where,
                        Shown.quoted(key) + " is not hosts, children or vars with a mapping",
                        "write each entry as name:, without a - in front");
            } else if (key.equals("vars")) {
                group.inline.putAll(entries);
            } else if (key.equals("hosts")) {
                entries.forEach((pattern, variables) -> hosts(where, group, pattern, Nodes.fields(variables)));
            } else {
                group.children.addAll(entries.keySet());
                entries.forEach((child, below) -> group(child, below, above));
            }
        });
        above.remove(node);
    }

    private void ini(String text) {
        var group = groups.group("ungrouped");
        var kind = "hosts";
        int number = 0;
        for (var line : text.lines().map(String::strip).toList()) {
            var where = file + ", line " + ++number;
            var section = SECTION.matcher(line);
            if (line.matches("|[#;].*")) {
                continue;
            }
            if (section.matches()) {
                group = groups.group(section.group(1));
                kind = section.group(2) == null ? "hosts" : section.group(2);
            } else if (kind.equals("hosts")) {
                hostLine(where, group, line);
            } else if (kind.equals("children")) {
                var child = line.replaceFirst("\\s*[#;].*", "");
                group.children.add(child);
                groups.group(child);
            } else if (kind.equals("vars") && line.contains("=")) {
                var parts = line.split("\\s*=\\s*", 2);
                var quoted = QUOTED.matcher(parts[1]);
                group.inline.put(parts[0], value(quoted.matches() ? unquoted(parts[1]) : parts[1]));
            } else {
                error(
                        where,
                        "a section [group], [group:children], or [group:vars] with lines name=value was expected",
                        "correct the line or its section");
            }
        }
    }

    private void hostLine(String where, Groups.Group group, String line) {
        var words = new ArrayList<String>();
        int end = 0;
        for (var word = WORD.matcher(line); word.find(); end = word.end()) {
            words.add(unquoted(word.group(1)));
        }
        if (words.isEmpty()
                || !line.substring(end).matches("\\s*(#.*)?")
                || !words.stream().skip(1).allMatch(word -> word.contains("="))) {
            error(
                    where,
                    "a host and its variables as name=value were expected",
                    "put a value with spaces in quotes, and close them");
            return;
        }
        var variables = new LinkedHashMap<String, Node>();
        words.stream()
                .skip(1)
                .map(word -> word.split("=", 2))
                .forEach(parts -> variables.put(parts[0], value(parts[1])));
        hosts(where, group, words.get(0), variables);
    }

    private static String unquoted(String word) {
        return QUOTED.matcher(word).replaceAll("$1$2");
    }

    /** Ansible reads lists and mappings as Python does, which YAML reads alike. What is neither stays a text. */
    private static Node value(String text) {
        try {
            return text.matches("(?!\\{[{%])[\\[{].*") ? Nodes.parse(text) : Nodes.scalar(text);
        } catch (IllegalArgumentException e) {
            return Nodes.scalar(text);
        }
    }

    private void hosts(String where, Groups.Group group, String pattern, Map<String, Node> variables) {
        var withPort = WITH_PORT.matcher(pattern);
        var bare = withPort.matches() ? withPort.group(1) : pattern;
        try {
            for (var name : HostRange.expand(bare)) {
                if (!name.matches("[\\w.:-]+")) {
                    throw new IllegalArgumentException("is not a name or an address");
                }
                group.hosts.add(name);
                if (withPort.matches()) {
                    groups.host(name).inline.put("ansible_port", Nodes.scalar(withPort.group(2)));
                }
                groups.host(name).inline.putAll(variables);
            }
        } catch (IllegalArgumentException e) {
            error(
                    where,
                    Shown.quoted(bare.replaceFirst("=.*", "=...")) + " " + e.getMessage(),
                    "write one host, or one range of numbers such as node[01:10]");
        }
    }

    /** Takes a folder of this name, or else a file. */
    private void beside(String folder, String name, Map<String, Node> into) {
        if (!name.matches("\\w[\\w.:-]*")) {
            return;
        }
        var place = Stream.of("", ".yml", ".yaml", ".json")
                .map(ending -> file.resolveSibling(folder).resolve(name + ending))
                .filter(Files::exists)
                .findFirst();
        if (place.isEmpty()) {
            return;
        }
        try (var paths = Files.walk(place.get(), 10, FileVisitOption.FOLLOW_LINKS)) {
            paths.filter(Files::isRegularFile)
                    .filter(path -> path.equals(place.get())
                            || path.getFileName().toString().matches("[^.]*[^.~]|[^.].*\\.(ya?ml|json)"))
                    .sorted()
                    .forEach(path -> text(path).ifPresent(text -> into.putAll(yaml(path, text))));
        } catch (IOException | UncheckedIOException e) {
            error(place.get(), "the folder cannot be read: " + e.getMessage(), "make it readable for this user");
        }
    }
}
