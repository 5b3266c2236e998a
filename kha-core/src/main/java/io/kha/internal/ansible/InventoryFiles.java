package io.kha.internal.ansible;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.LocalPaths;
import io.kha.internal.util.NoBreakSpaces;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/** Reads an inventory's files, INI or YAML, and the folders group_vars and host_vars beside them. No problem repeats a variable's value. */
final class InventoryFiles {
    private static final Pattern SECTION = Pattern.compile("\\[([^:\\]\\s]+)(?::(\\w+))?]\\s*(?:[#;].*)?");

    /** What Ansible passes over in an inventory's folder, and what else kubespray keeps there, some of it secret. */
    private static final Pattern NO_INVENTORY =
            Pattern.compile("group_vars|host_vars|vars_plugins|artifacts|credentials|patches"
                    + "|.*\\.(pyc|pyo|swp|bak|rpm|md|txt|rst|orig|cfg|retry|creds|gpg)");

    private static final Set<String> KEYS = Set.of("hosts", "children", "vars");
    private static final String NAME_THE_FILE =
            "name the file that lists the hosts, such as inventory.ini or hosts.yaml";

    private final Groups groups = new Groups();
    private final Limits limits = groups.limits;
    private final List<Diagnostic> problems;

    /** The one that is being read. */
    private Path file;

    private InventoryFiles(Path file, List<Diagnostic> problems) {
        this.file = file;
        this.problems = problems;
    }

    static Groups read(Path source, List<Diagnostic> problems) {
        var files = new InventoryFiles(source, problems);
        try {
            files.all(source);
        } catch (Limits.Exceeded e) {
            throw files.file.equals(source)
                    ? e
                    : new Limits.Exceeded(e.getMessage() + "; kha stopped at " + files.file);
        }
        return files.groups;
    }

    private void all(Path source) {
        boolean folder = Files.isDirectory(source);
        each(
                source,
                path -> !NO_INVENTORY.matcher(name(path)).matches(),
                () -> text(true).ifPresent(this::inventory));
        if (folder && groups.hosts.isEmpty()) {
            error(source, "kha finds no host in this inventory directory", NAME_THE_FILE);
        }
        groups.settleUngrouped();
        // kubespray makes this group itself, and keeps most variables in its folder.
        Stream.of("kube_control_plane", "kube_node")
                .filter(groups.groups::containsKey)
                .toList()
                .forEach(role -> groups.group("k8s_cluster").children.add(role));
        var ofGroups = folder ? source.resolve("group_vars") : source.resolveSibling("group_vars");
        groups.groups.forEach((name, group) -> beside(ofGroups, name, group.beside));
        groups.hosts.forEach((name, host) -> beside(ofGroups.resolveSibling("host_vars"), name, host.beside));
    }

    /** Reads a file, or those in and below a folder in the order of their names, without hidden ones and editors' copies. */
    private void each(Path place, Predicate<Path> wanted, Runnable read) {
        file = place;
        limits.files.add(1);
        if (!Files.isDirectory(place)) {
            read.run();
            return;
        }
        try (var paths = Files.list(place)) {
            paths.filter(path -> !name(path).startsWith(".") && !name(path).endsWith("~"))
                    .filter(wanted.and(path -> Files.isRegularFile(path) || Files.isDirectory(path)))
                    .sorted(LocalPaths.ORDER)
                    .forEach(path -> each(path, wanted, read));
        } catch (IOException | UncheckedIOException e) {
            error(place, "the directory cannot be read: " + e.getMessage(), "make it readable for this user");
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private static boolean isComment(String line) {
        return line.isEmpty() || line.startsWith("#") || line.startsWith(";");
    }

    private void error(Object where, String what, String remedy) {
        limits.errors.add(1);
        problems.add(Diagnostic.error(where.toString(), what, remedy).withCode(ErrorCode.INVALID_DEFINITION));
    }

    private Optional<String> text(boolean listsHosts) {
        var given = GivenFile.read(file, Limits.MOST_BYTES);
        limits.bytes.add(given.bytes().length);
        if (!given.trouble().isEmpty()) {
            error(
                    file,
                    given.trouble().replace(": " + file, ""),
                    listsHosts ? NAME_THE_FILE : "correct the file, or move it out of the inventory");
            return Optional.empty();
        }
        var garbled = GivenText.trouble(given.bytes());
        if (garbled.isPresent()) {
            error(file, garbled.get(), GivenText.REMEDY);
            return Optional.empty();
        }
        var text = GivenText.of(given.bytes());
        if (text.startsWith("$ANSIBLE_VAULT") && listsHosts) {
            error(file, "the inventory is encrypted", "give kha a decrypted copy");
            return Optional.empty();
        }
        if (text.startsWith("$ANSIBLE_VAULT")) {
            problems.add(Diagnostic.warning(
                    file.toString(),
                    "the file is encrypted, so its variables are not imported",
                    "give kha a decrypted copy if the file sets host addresses or SSH settings"));
            return Optional.empty();
        }
        return Optional.of(text);
    }

    private Map<String, Node> yaml(String text) {
        try {
            // As in a definition. kha takes no free text from an inventory.
            var root = Nodes.parse(
                    NoBreakSpaces.misplaced(text).isPresent() ? NoBreakSpaces.replaced(text) : text, limits);
            if (!isMapping(root)) {
                error(file, "the file is not a YAML mapping", "write name: value on each line");
            }
            return Nodes.fields(root, limits);
        } catch (IllegalArgumentException e) {
            error(file, String.valueOf(e.getMessage()), "correct the file");
            return Map.of();
        }
    }

    private void inventory(String text) {
        var first = NoBreakSpaces.replaced(text)
                .lines()
                .map(String::strip)
                .filter(line -> !isComment(line))
                .findFirst()
                .orElse("");
        if (text.startsWith("#!") || first.startsWith("plugin:")) {
            error(
                    file,
                    "the inventory is a script or a plugin (a dynamic inventory), which kha does not run",
                    "save the output of ansible-inventory --list --yaml, and name that file");
        } else if (first.matches("---.*|\\{.*|\\S+:(\\s+[#&{].*)?")) {
            var read = Collections.<Node>newSetFromMap(new IdentityHashMap<>());
            yaml(text).forEach((name, group) -> group(name, group, read));
        } else {
            ini(text);
        }
    }

    /** @param above the groups that this one is in, since an alias can lead back to them */
    private void group(String name, Node node, Set<Node> above) {
        var group = groups.group(name);
        var where = file + ", group " + Shown.plain(name);
        if (!above.add(node) || above.size() > 30) {
            error(where, "groups contain each other in a cycle", "remove one of them from the other's children");
            return;
        }
        if (!isMapping(node)) {
            error(where, "the group is not a mapping", "write hosts, children or vars below it");
        }
        Nodes.fields(node, limits).forEach((key, value) -> {
            var single = Nodes.text(value).filter(_ -> !Nodes.isEmpty(value) && !key.equals("vars"));
            var entries = single.map(one -> Map.of(one, Nodes.scalar(""))).orElseGet(() -> Nodes.fields(value, limits));
            if (!KEYS.contains(key) || !(isMapping(value) || single.isPresent())) {
                error(
                        where,
                        Shown.quoted(key) + " is not hosts, children or vars with a mapping",
                        "write each entry as name:, without a - in front");
            } else if (key.equals("vars")) {
                group.inline.putAll(entries);
            } else if (key.equals("hosts")) {
                entries.forEach((pattern, variables) -> {
                    if (!isMapping(variables) && !Nodes.items(variables, limits).isEmpty()) {
                        error(
                                where,
                                "the variables of " + shown(pattern) + " are not a mapping",
                                "write name: value on each line below the host");
                    }
                    hosts(where, group, pattern, Nodes.fields(variables, limits));
                });
            } else {
                group.children.addAll(entries.keySet());
                entries.forEach((child, below) -> group(child, below, above));
            }
        });
        above.remove(node);
    }

    private static boolean isMapping(Node node) {
        return node instanceof MappingNode || Nodes.isEmpty(node);
    }

    private void ini(String text) {
        var group = groups.group(Groups.UNGROUPED);
        var undefined = new TreeSet<String>();
        var kind = "hosts";
        int number = 0;
        for (var lines = text.lines().iterator(); lines.hasNext(); ) {
            var line = lines.next().strip();
            limits.entries.add(1);
            var where = file + ", line " + ++number;
            var section = SECTION.matcher(line);
            if (isComment(line)) {
                continue;
            }
            if (section.matches()) {
                group = groups.group(section.group(1));
                kind = section.group(2) == null ? "hosts" : section.group(2);
                undefined.remove(section.group(1));
            } else if (kind.equals("hosts")) {
                hostLine(where, group, line);
            } else if (kind.equals("children")) {
                var child = line.replaceFirst("[#;].*", "").strip();
                if (!groups.groups.containsKey(child)) {
                    undefined.add(child);
                }
                group.children.add(child);
                groups.group(child);
            } else if (kind.equals("vars") && line.contains("=")) {
                var parts = line.split("=", 2);
                limits.values.add(2);
                group.inline.put(parts[0].strip(), IniLines.value(parts[1].strip(), limits));
            } else {
                error(
                        where,
                        "a section [group], [group:children], or [group:vars] with lines name=value was expected",
                        "correct the line or its section");
            }
        }
        if (!undefined.isEmpty()) {
            problems.add(Diagnostic.warning(
                            file.toString(),
                            "Ansible refuses children that have no section",
                            "check how their names are spelled")
                    .withDetail(". ", "kha treats these child groups as empty: " + InventoryContent.shown(undefined)));
        }
    }

    private void hostLine(String where, Groups.Group group, String line) {
        var words = IniLines.words(line, limits);
        if (words.isEmpty() || !words.stream().skip(1).allMatch(word -> word.contains("="))) {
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
                .forEach(parts -> variables.put(parts[0], IniLines.value(parts[1], limits)));
        hosts(where, group, words.getFirst(), variables);
    }

    private void hosts(String where, Groups.Group group, String word, Map<String, Node> variables) {
        try {
            var pattern = HostPattern.of(word, limits);
            for (var name : pattern.names()) {
                limits.entries.add(1L + variables.size());
                group.hosts.add(name);
                if (!groups.hosts.containsKey(name)) { // Ansible ignores a port where the host is named again
                    pattern.port().ifPresent(port -> groups.host(name).inline.put("ansible_port", Nodes.scalar(port)));
                }
                groups.host(name).inline.putAll(variables);
            }
        } catch (IllegalArgumentException e) {
            error(
                    where,
                    shown(word) + " " + e.getMessage(),
                    "write one host, or ranges such as node[01:10] or node-[a:c]");
        }
    }

    private static String shown(String host) {
        return Shown.quoted(host.replaceFirst("(?s)=.*", "=..."));
    }

    /** Takes a folder of this name, or else a file. */
    private void beside(Path folder, String name, Map<String, Node> into) {
        if (!name.matches("\\w[\\w.:@-]*") || !Files.isDirectory(folder)) {
            return;
        }
        Stream.of("", ".yml", ".yaml", ".json")
                .map(ending -> folder.resolve(name + ending))
                .filter(Files::exists)
                .findFirst()
                .ifPresent(place -> each(
                        place,
                        path -> name(path).matches(Files.isDirectory(path) ? "[^.]*" : "[^.]*|.*\\.(ya?ml|json)"),
                        () -> text(false).ifPresent(text -> into.putAll(yaml(text)))));
    }
}
