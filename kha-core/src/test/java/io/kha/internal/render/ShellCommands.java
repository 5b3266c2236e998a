package io.kha.internal.render;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The words that a shell text has in the place of a command. A command in a variable is not found. */
final class ShellCommands {
    private static final Pattern NAME = Pattern.compile("[a-z][\\w.+-]*");
    private static final Pattern SKIPPED =
            Pattern.compile("(?s)if|then|else|elif|do|while|until|time|[!{]|\\w+(\\[.*])?\\+?=.*");
    private static final Pattern REDIRECTION = Pattern.compile("(\\d*|&)(<<<|<<-?|>>|>\\||<>|[<>]&?)(?!\\()");

    /** Commands that run the first name among their arguments. */
    private static final Set<String> WRAPPERS = Set.of(
            "exec", "command", "env", "timeout", "xargs", "setsid", "nohup", "flock", "tool", "proxied", "within");

    final Set<String> called = new TreeSet<>();

    private final String text;
    private final List<String> documents = new ArrayList<>();
    private int at;

    ShellCommands(String text) {
        this.text = text + "\n";
        commands();
    }

    /** Reads up to the end, or past the parenthesis that closes them. */
    private void commands() {
        var words = new ArrayList<String>();
        while (at < text.length()) {
            var redirection = REDIRECTION.matcher(text).region(at, text.length());
            if (take(" ") || take("\t") || take("\\\n")) {
                continue;
            } else if (take("#")) {
                at = text.indexOf('\n', at);
            } else if (redirection.lookingAt()) {
                at = redirection.end();
                blanks(" ");
                var target = word();
                if (redirection.group(2).matches("<<-?")) {
                    documents.add(target);
                }
            } else if (take("()")) {
                words.clear();
            } else if (take("((")) {
                inside(2);
            } else if (take("(") || take("<(") || take(">(")) {
                commands();
            } else if (take(")")) {
                break;
            } else if (take(";;")) {
                call(words);
                pattern();
            } else if (take("\n")) {
                call(words);
                documents.forEach(this::document);
                documents.clear();
            } else if (take(";") || take("&") || take("|")) {
                call(words);
            } else {
                add(words, word());
            }
        }
        call(words);
    }

    private void add(List<String> words, String word) {
        if (words.isEmpty() && SKIPPED.matcher(word).matches()) {
            return;
        }
        words.add(word);
        if (words.size() == 3 && words.getFirst().equals("case")) {
            words.clear();
            pattern();
        }
        while (words.equals(List.of("[[")) && at < text.length() && !take("]]")) {
            skip();
        }
    }

    private void call(List<String> words) {
        boolean isCommand = true;
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            var before = i == 0 ? "" : words.get(i - 1);
            if (before.equals("trap")
                    || (before.endsWith("c")
                            && before.startsWith("-")
                            && i > 1
                            && words.get(i - 2).matches("(/bin/)?(ba)?sh"))) {
                called.addAll(new ShellCommands(word).called);
            } else if (isCommand && NAME.matcher(word).matches()) {
                called.add(word);
                isCommand = WRAPPERS.contains(word);
            } else if (i == 0 || word.equals("-v") || word.startsWith("/") || word.equals("$@")) {
                isCommand = false;
            }
        }
        words.clear();
    }

    /** Skips the pattern of a case's next branch. */
    private void pattern() {
        blanks(" \t\n");
        while (take("#")) {
            at = text.indexOf('\n', at);
            blanks(" \t\n");
        }
        if (!take("esac")) {
            while (at < text.length() && !take(")")) {
                skip();
            }
        }
    }

    private void document(String end) {
        var last = Pattern.compile("(?m)^\\t*" + Pattern.quote(end) + "$").matcher(text);
        at = last.find(at) ? last.end() : at;
    }

    /** Reads a word, and the commands that are substituted in it. Returns it without its quotes. */
    private String word() {
        var word = new StringBuilder();
        boolean quoted = false;
        while (at < text.length() && (quoted || " \t\n;&|<>()".indexOf(text.charAt(at)) < 0)) {
            if (take("\"")) {
                quoted = !quoted;
            } else if (take("\\")) {
                word.append(text.charAt(at++));
            } else if (!quoted && take("'")) {
                word.append(text, at, text.indexOf('\'', at));
                at = text.indexOf('\'', at) + 1;
            } else if (expansion(quoted)) {
                word.append('$');
            } else if (!quoted && take("=(")) {
                inside(1);
                word.append('=');
            } else {
                word.append(text.charAt(at++));
            }
        }
        return word.toString();
    }

    private boolean expansion(boolean quoted) {
        if (take("$((")) {
            inside(2);
        } else if (take("$(")) {
            commands();
        } else if (!quoted && take("$'")) {
            while (!take("'")) {
                at += text.charAt(at) == '\\' ? 2 : 1;
            }
        } else if (take("${")) {
            while (!take("}")) {
                if (!quoted && take("'")) {
                    at = text.indexOf('\'', at) + 1;
                } else if (!expansion(true)) {
                    at += text.charAt(at) == '\\' ? 2 : 1;
                }
            }
        } else {
            return false;
        }
        return true;
    }

    /** Skips arithmetic or an array, past so many closing parentheses. */
    private void inside(int depth) {
        for (int open = depth; open > 0 && at < text.length(); ) {
            if (take("(")) {
                open++;
            } else if (take(")")) {
                open--;
            } else {
                skip();
            }
        }
    }

    /** Skips a word, or else one character. */
    private void skip() {
        int from = at;
        word();
        at += at == from ? 1 : 0;
    }

    private void blanks(String kinds) {
        while (at < text.length() && kinds.indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private boolean take(String next) {
        boolean found = text.startsWith(next, at);
        at += found ? next.length() : 0;
        return found;
    }
}
