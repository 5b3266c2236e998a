package io.kha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Who has only the command is not told to call Java. */
class JavaCallsTest {
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\n]|\\\\.)*+)\"");
    private static final Pattern CALL =
            Pattern.compile("[\\w.]*\\.[a-z]\\w*\\(|\\w+\\(cluster|\\breset(Cluster|Hosts)");

    @Test
    void callsBecomeCommandsAndKeys() {
        assertEquals(
                "run `kha rotate issue-new`; run `kha reset w-1`; `kha backup FILE --survivor m1`; name it in `leaving`",
                Remedies.inOptions(
                        "apply the plan of kha.rotate(cluster, Rotation.ISSUE_NEW); apply resetHosts(cluster, \"w-1\");"
                                + " kha.backup(cluster,\n  backup, \"m1\"); name it in .leaving(..)"));
        assertEquals(
                "--absent w-1; --absent w-1,w2.example.org",
                Remedies.inOptions("plan(cluster, \"w-1\"); restore(cluster, backup, \"w-1\", \"w2.example.org\")"));
        assertEquals(
                "allow one: `kubeadm: {ignorePreflight: [NumCPU]}`",
                Remedies.inOptions("allow one: .kubeadm(k -> k.ignorePreflight(\"NumCPU\"))"));
    }

    @Test
    void plansAndOperationsNameOnlyCallsThatTheCommandLacks() throws IOException {
        var left = new TreeSet<String>();
        try (var files = Files.walk(Path.of("../kha-core/src/main/java/io/kha/internal"))) {
            for (var file : files.filter(
                            each -> each.toString().matches(".*/(recipe|engine|operations|bundle)/.*\\.java"))
                    .toList()) {
                texts(Files.readString(file)).stream()
                        .map(text -> text.endsWith(", ") ? text + "\"X\")" : text) // hosts are added later
                        .flatMap(text -> CALL.matcher(Remedies.inOptions(text)).results())
                        .forEach(call -> left.add(call.group()));
            }
        }
        assertEquals(Set.of("kha.copy(", "kha.requests("), left);
    }

    /** The strings of a class, joined where it adds them up, with X for a value between two. */
    private static List<String> texts(String source) {
        var joined = source.replaceAll("(?s)/\\*\\*.*?\\*/", "")
                .replace("'\"'", "")
                .replaceAll("\"\\s*\\+\\s*\"", "")
                .replaceAll("\"\\s*\\+ ([\\w.()]+|\\([^()]*\\(\\)[^()]*\\(\\)[^()]*\\))\\s*\\+ \"", "X");
        return LITERAL.matcher(joined)
                .results()
                .map(found -> found.group(1).replace("\\\"", "\""))
                .toList();
    }
}
