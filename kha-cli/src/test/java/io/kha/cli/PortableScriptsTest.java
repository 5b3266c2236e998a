package io.kha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that users start need no more than macOS has: bash 3.2 and BSD's tools. */
class PortableScriptsTest {
    private static final Path ROOT = Path.of("..");

    /** A pattern and an example of it. {@code ~} stands for the earlier arguments of a command. */
    private static final List<String[]> RULES = """
            \\b(mapfile|readarray|coproc)\\b                           => mapfile -t a
            \\b(declare|local|typeset) +-\\w*[Aglnu]                   => local -A a
            \\$\\{\\w+\\[ *-                                           => ${a[-1]}
            \\$\\{\\w+(\\[.])?([,^]|@\\w})                             => ${a,,}
            \\$\\{\\w+:\\d*: ?-\\d                                     => ${a:1:-1}
            &>>|\\|&|;&|\\s\\{\\w+}[<>]                                => a |& b
            \\[ (! )?-v\\s                                             => [[ -v a ]]
            \\bwait -[nfp]|\\bread~-\\w*[iN]\\b|%\\(.*\\)T             => wait -n
            BASHPID|EPOCH(SECONDS|REALTIME)|globstar|lastpipe|inherit_errexit => $BASHPID
            \\breadlink~-[fem]                                         => readlink -f a
            \\bsed~-\\w*[iruz]\\b                                      => sed -n -i p a
            \\bgrep~-\\w*P|\\bdate~-d|\\bxargs -[rd]|\\bbase64~-w      => grep -oP a
            \\bstat~-c(?!.*\\|\\| stat~-f)                             => stat -c %s a
            \\bfind~-(printf|regextype|executable|readable|writable)   => find . -printf %p
            \\b(cp|mv|ln|install)~-[a-z]*[tTD]\\b|\\bhead~-[nc] ?-\\d  => mv -fT a b
            \\b(cp|mv|rm|ln|ls|mkdir|mktemp|sed|chmod|chown|touch|df|du|cut|wc|date)~--\\w => rm --force a
            (^|[|;&(]) *(realpath|timeout|nproc|tac|shuf|sha256sum|stdbuf|numfmt)\\b => a=$(nproc)
            """.lines()
            .map(line -> line.replace("~", " (?:[^|;&)]* )?").split(" +=> ", 2))
            .toList();

    private static List<String> unportable(String script) {
        return script.lines()
                .map(line -> line.replaceFirst("(^|\\s)#.*", ""))
                .filter(line -> RULES.stream()
                                .anyMatch(rule ->
                                        Pattern.compile(rule[0]).matcher(line).find())
                        || expandsEmptyArray(line, script))
                .toList();
    }

    /** With {@code set -u}, bash before 4.4 fails on an empty array, unless its length is tested or it is written {@code ${a[@]+"${a[@]}"}}. */
    private static boolean expandsEmptyArray(String line, String script) {
        return Pattern.compile("(?<!\\+\"?)\\$\\{(\\w+)\\[[@*]]}")
                .matcher(line)
                .results()
                .filter(array -> !script.contains("${#" + array.group(1) + "[@]}"))
                .anyMatch(array -> script.matches("(?s).*\\b" + array.group(1) + "=\\(\\).*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bin/kha", "bin/quickstart", "bin/jshell", "bin/lib.sh", "kha-cli/src/main/sh/kha"})
    void needsNoNewerBashAndNoGnuTools(String script) throws IOException {
        assertEquals(List.of(), unportable(Files.readString(ROOT.resolve(script))));
    }

    @Test
    void eachRuleFindsItsExample() {
        RULES.forEach(rule -> assertEquals(List.of(rule[1]), unportable(rule[1])));
        assertEquals(List.of("f \"${a[@]}\""), unportable("a=()\nf \"${a[@]}\"\nf ${a[@]+\"${a[@]}\"}"));
    }

    @Test
    void gitChecksOutLfButForBatchFiles() throws IOException {
        var rules = Files.readAllLines(ROOT.resolve(".gitattributes"));
        assertEquals(
                List.of("* text=auto eol=lf", "*.cmd eol=crlf"),
                rules.stream().filter(rule -> rule.contains("eol=")).toList());
    }
}
