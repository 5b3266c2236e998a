package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.internal.recipe.NeededPackages;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds the commands in all of kha's shell against the programs of fresh machines, and of the packages that kha installs on them. */
class ScriptCommandsTest {
    private static final Path MAIN = Path.of("src/main");

    private static final String SHELL = """
        break builtin case cd command compgen continue declare disown done echo esac eval exec exit export fi for function getopts hash \
        jobs let local mapfile read readarray readonly return set shift shopt source trap type ulimit umask unset wait""";

    /** Those of a cluster, which kha sends or installs before a script calls them. */
    private static final String OF_THE_CLUSTER =
            "containerd crictl ctr docker etcd etcdctl etcdutl kubeadm kubectl kubelet runc";

    /** Called only on hosts of their family. */
    private static final Map<String, String> OF_A_FAMILY = Map.of(
            "debian", "apt apt-cache apt-config apt-get apt-mark dpkg dpkg-deb dpkg-query apparmor_parser",
            "rhel", "dnf yum rpm rpm2cpio restorecon matchpathcon");

    /** Those that a host may lack, each with the reason. */
    private static final Map<String, String> OPTIONAL = Map.of(
            "nft", "the reset looks for it first",
            "tc", "the reset looks for it first",
            "ipset", "the reset looks for it first",
            "sudo", "called only for a login that asks for it",
            "perl", "the check of hosts takes python3 instead",
            "firewall-cmd", "called only where firewalld runs",
            "gpg", "rpm.sh installs it when it needs it");

    private static final Map<String, Set<String>> CALLERS = new TreeMap<>();
    private static Cluster cluster;

    @BeforeAll
    static void read(@TempDir Path chart) throws IOException {
        Files.writeString(chart.resolve("Chart.yaml"), "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
        cluster = Definition.parse("""
                name: prod
                kubernetes: 1.35.8
                masters: [10.0.0.11]
                endpoint: nodeProxy
                network: {bridge: 10.244.0.0/16}
                addons: {install: [{name: shop, chart: "%s"}]}
                """.formatted(chart));
        var defined = functions();
        texts().forEach((name, text) -> {
            new ShellCommands(text)
                    .called.forEach(command -> CALLERS.computeIfAbsent(command, _ -> new TreeSet<>())
                            .add(name));
        });
        CALLERS.keySet().removeAll(defined);
        words(SHELL + " " + OF_THE_CLUSTER).forEach(CALLERS::remove);
    }

    /** The scripts, the programs that kha installs, and the shell in Java, which the cases of {@code ScriptsTest} name. */
    private static Map<String, String> texts() throws IOException {
        var texts = new TreeMap<String, String>();
        for (var file : files("resources")) {
            var text = Files.readString(file);
            var name = file.getFileName().toString();
            if (name.matches(".*\\.sh|(?!ordinary-words)[^.]*") || text.startsWith("#!")) {
                texts.put(name, text.replaceAll("</?[#@][^>]*>", ""));
            }
        }
        for (var folder : ScriptCase.names(ScriptCase.FOLDER, "")) {
            if (texts.containsKey(folder + ".sh") || folder.matches("shared|harness")) {
                continue;
            }
            for (var name : ScriptCase.namesOf(folder)) {
                var argv = ScriptCase.read(folder, name).argv();
                if (argv.contains("-c")) {
                    texts.put(folder + "/" + name, argv.get(argv.indexOf("-c") + 1));
                }
            }
        }
        return texts;
    }

    /** The functions of scripts, and those that steps put before them. */
    private static Set<String> functions() throws IOException {
        var function = Pattern.compile(
                "\\.(?:defining|calling)\\(\\s*\"(\\w+)\"|(?:^|[\\s\"';]|\\\\n)([a-z_]\\w*)\\(\\) ?[{(]");
        var names = new TreeSet<String>();
        for (var file : Lists.concat(files("resources"), files("java/io/kha/internal"))) {
            var text = Files.readString(file);
            function.matcher(file.toString().endsWith(".java") ? text.replaceAll("(?m)^[^\"\n]*\\(\\) \\{$", "") : text)
                    .results()
                    .forEach(found -> names.add(found.group(found.group(1) == null ? 2 : 1)));
        }
        return names;
    }

    private static List<Path> files(String folder) throws IOException {
        try (var all = Files.walk(MAIN.resolve(folder))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" ", -1));
    }

    @ParameterizedTest
    @MethodSource("io.kha.testing.SimulatedFleet#portraits")
    void aMasterHasEveryProgram(String portrait) {
        var host = SimulatedFleet.of(cluster).hosts().getFirst();
        host.portrait(portrait);
        var family = HostParts.of(host).hasProgram("rpm") ? "rhel" : "debian";
        NeededPackages.byFamily(cluster).get(family).forEach((name, condition) -> {
            if (condition.isEmpty()) {
                host.install(name, "*");
            }
        });
        assertTrue(HostParts.of(host).hasProgram("perl") || HostParts.of(host).hasProgram("python3"));
        var missing = new TreeMap<>(CALLERS);
        missing.keySet().removeIf(program -> HostParts.of(host).hasProgram(program) || OPTIONAL.containsKey(program));
        words(OF_A_FAMILY.get(family.equals("rhel") ? "debian" : "rhel")).forEach(missing::remove);
        assertEquals(
                Map.of(),
                missing,
                "install them, do without them, or add them to portraits.yaml if such machines have them");
    }

    @Test
    void theCommandsOfEachKindOfTextAreFound() {
        var expected = List.of("tar", "sftp", "flock", "curl", "rpm2cpio", "ss", "journalctl");
        assertTrue(CALLERS.keySet().containsAll(expected), CALLERS.keySet()::toString);
        assertTrue(CALLERS.keySet().containsAll(OPTIONAL.keySet()), CALLERS.keySet()::toString);
    }

    @Test
    void aCommandIsFoundWhereverItStands() {
        var commands = new ShellCommands("""
                f() { x=1 one "$(two | three)" no >no; } # no
                case $x in no | 'no)') four ;; *) timeout -k 1 5 five no ;; esac
                [[ no =~ (no|no) && $(six) ]] || ((no += 1)) || y=(no "${no:-$(seven)}")
                while read -r no; do xargs -r eight; done < <(nine 'no; no') <<END
                no
                END
                trap 'ten' EXIT; bash -c 'eleven' no; command -v no
                """);
        words(SHELL + " timeout xargs bash").forEach(commands.called::remove);
        assertEquals(
                Set.of("one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven"),
                commands.called);
    }
}
