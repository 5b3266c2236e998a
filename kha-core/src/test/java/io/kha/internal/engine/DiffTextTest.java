package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.PlannedStep;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a reader of a plan sees of files. */
class DiffTextTest {
    private static List<String> diff(String before, String after) {
        var op = new Op.WriteFile("/etc/x.conf", "0644", "root:root", Content.of(after));
        var file = new FileState(FileState.Kind.FILE, "0644", "root:root", before.length(), "", before, null);
        return new DiffText(_ -> false)
                .of(List.of(op), _ -> file).stream().skip(1).toList();
    }

    @Test
    void anEditShowsWhatChanges() {
        assertEquals(
                List.of("  @@ -1,3 +1,3 @@", "   one", "   two", "  -three", "  +four"),
                diff("one\ntwo\nthree\n", "one\ntwo\nfour\n"));
    }

    @Test
    void otherLineEndingsAreNamed() {
        assertEquals(List.of("  only line endings differ: CRLF -> LF"), diff("a\r\nb\r\n", "a\nb\n"));
        assertEquals(List.of("  only line endings differ: LF -> LF and CRLF"), diff("a\nb\n", "a\nb\r\n"));
        assertEquals(
                List.of("  only line endings differ: LF (none after the last line) -> LF"), diff("a\nb", "a\nb\n"));
        assertEquals(List.of("  only line endings differ: none -> LF"), diff("a", "a\n"));
        assertEquals(List.of(), diff("a\r\n", "a\r\n"));
    }

    @Test
    void whatSomebodyElseWroteIsNotQuoted() {
        var theirs = "vrrp_instance A {\n  auth_pass hunter2\n}\n";
        var digest = Digests.sha256(theirs.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
        assertEquals(
                List.of("  - 3 lines that are not kha's, sha256 " + digest, "  + # kha", "  + x"),
                diff(theirs, "# kha\nx\n"));
    }

    @Test
    void loginsAreNotQuoted() {
        assertEquals(
                List.of(
                        "  @@ -1,3 +1,4 @@",
                        "   [x]",
                        "   baseurl=https://******@mirror.example.org/",
                        "  -password=******",
                        "  +password = ******",
                        "  +gpgcheck=1"),
                diff(
                        "[x]\nbaseurl=https://ops:hunter2@mirror.example.org/\npassword=hunter2\n",
                        "[x]\nbaseurl=https://ops:hunter2@mirror.example.org/\npassword = hunter3\ngpgcheck=1\n"));
        var docker = "{\n  \"authorization\": \"Basic aHVudGVyMg==\",\n  \"authorization-mode\": \"Webhook\"\n}\n";
        assertEquals(
                List.of(
                        "  + {",
                        "  +   \"authorization\": \"******\",",
                        "  +   \"authorization-mode\": \"Webhook\"",
                        "  + }"),
                diff("", docker));
    }

    @Test
    void aSecretIsHiddenAlsoBelowItsName_andSoIsTheSaltOfALogin() {
        var pod = "env:\n- name: DB_PASSWORD\n  value: %s\n";
        assertEquals(
                List.of(
                        "  @@ -1,3 +1,3 @@",
                        "   env:",
                        "   - name: DB_PASSWORD",
                        "  -  value: ******",
                        "  +  value: ******"),
                diff(pod.formatted("one"), pod.formatted("two")));
        assertEquals(List.of("  + auth = ******"), diff("", "auth = \"bWU6cHc=\" # 0123abcd\n"));
    }

    @Test
    void nothingMovesTheCursor() {
        assertEquals(
                List.of("  @@ -1,2 +1,2 @@", "   a\tb", "  -\\u001b[2Jgone", "  +\\u202ex"),
                new PlannedStep(
                                "",
                                "",
                                "",
                                "",
                                List.of(),
                                false,
                                diff("a\tb\n\u001b[2Jgone\n", "a\tb\n\u202ex\n"),
                                "",
                                List.of())
                        .diff());
    }
}
