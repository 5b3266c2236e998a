package io.kha.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A block or a span of code on a page.
 *
 * @param line where its text begins
 * @param mark what follows the opening fence; empty for an indented block
 */
record Example(int line, String mark, String text) {
    static final String INLINE = "inline";

    private static final Pattern CODE = Pattern.compile(
            "^ *(?<fence>```+|~~~+)(?<mark>.*)\\n(?<fenced>(?s:.*?))(?:^ *\\k<fence> *$|\\z)"
                    + "|(?<=\\n\\n)(?<indented>(?:\\n*+ {4}(?! *```).*\\n)++)"
                    + "|(?<ticks>`++)(?<inline>.+?(?:\\n.+?)??)\\k<ticks>",
            Pattern.MULTILINE);

    static List<Example> in(String page) {
        var examples = new ArrayList<Example>();
        for (var code = CODE.matcher(page); code.find(); ) {
            var group = code.group("fenced") != null ? "fenced" : code.group("indented") != null ? "indented" : INLINE;
            int line = page.substring(0, code.start(group)).split("\n", -1).length;
            var text = code.group(group).stripTrailing().stripIndent();
            examples.add(
                    group.equals(INLINE)
                            ? new Example(line, INLINE, text.replace("\\|", "|").replace('\n', ' '))
                            : new Example(
                                    line,
                                    Objects.requireNonNullElse(code.group("mark"), "")
                                            .strip(),
                                    text + "\n"));
        }
        return examples;
    }

    /** The first line that is no comment. */
    String beginning() {
        return text.lines().filter(it -> !it.matches("#.*|---|")).findFirst().orElse("");
    }
}
