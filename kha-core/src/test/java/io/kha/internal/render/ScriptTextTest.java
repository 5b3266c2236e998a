package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.recipe.base.HostScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptTextTest {
    @Test
    void aFailureInsideASubstitutionEndsAScript() throws IOException, InterruptedException {
        var script = HostScript.of("sysctl-back").using("said=$(sh -c 'exit 7'; echo more)\n");
        var bash = new ProcessBuilder("bash", "-c", ScriptCase.assembled(script)).start();
        assertEquals(7, bash.waitFor());
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void noStatusIsLostAndNoCallWaitsForever(String name) {
        var rules = Map.of(
                "\\b(local|export) [^;\n]*=\"?\\$\\([^(]", "declare the variable first: this hides the status",
                "\\b(edit|rewrite) \\S+ \"\\$\\(|\\broom .*\\$\\([^(]",
                        "assign the output first: an argument has no status",
                "^(?!.*timeout).*\\s(umount -|umount \"|umount;|kubectl --)", "give it a time limit",
                "^ *sync *$", "name the files: this waits for every mount");
        rules.forEach((pattern, advice) -> {
            var found = Pattern.compile(pattern, Pattern.MULTILINE).matcher(ScriptText.of(name));
            assertFalse(found.find(), () -> found.group() + ": " + advice);
        });
    }

    @Test
    void commentsGoAndTheLineForPlansStays() {
        assertEquals(
                "# plan: it's $1\na\n  b\n",
                ScriptText.withoutComments("# plan: it's $1\n# it's\na # \"why\n\n  # more\n  b\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo 'a\n# b\n\nc'\n",
                "echo \"a \\\" '\n# b\"\n",
                "echo \"$(echo \"a\n# b\")\"\n",
                "echo $'a \\'\n# b'\n",
                "cat <<'END'\n# it's\n\nEND\n",
                "cat <<-A <<B\n\t# a\n\tA\n# b\nB\n",
                "echo $# ${a// #/} $((10#1 << 2)) a\\ #b <<<a\n"
            })
    void textStays(String script) {
        assertEquals(script + "b\n", ScriptText.withoutComments(script + "# gone\nb # gone\n"));
    }

    static List<String> scripts() {
        return ScriptCase.names(Path.of("src/main/resources/io/kha/internal/render/scripts"), ".sh");
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void bashReadsTheSameProgram(String name) throws IOException, InterruptedException {
        var text = ScriptText.of(name);
        assertEquals(parsed(Templates.text("scripts/" + name + ".sh")), parsed(text));
        assertFalse(text.lines().anyMatch(line -> line.matches(" *# (?!plan: ).*")), text);
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void aScriptThatRestartsSomethingTellsPlans(String name) {
        var text = Templates.text("scripts/" + name + ".sh");
        var restarts = Pattern.compile(
                "systemctl (try-)?(restart|stop|reboot)|replace_pod|restart_kubelet|roll_kube_proxy|set_image");
        var called = text.startsWith("# plan: "); // others are libraries
        assertTrue(
                !called || !restarts.matcher(ScriptText.of(name)).find() || text.contains("\n# effect: "),
                "add a line `# effect: VERB PROGRAM..`, or `# effect: none: WHY`");
    }

    /** Bash prints a function without comments, and does not run it. */
    private static String parsed(String script) throws IOException, InterruptedException {
        var bash = new ProcessBuilder("bash", "-c", "f() {\n" + script + "}\ndeclare -f f")
                .redirectErrorStream(true)
                .start();
        var printed = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, bash.waitFor(), printed);
        return printed;
    }
}
