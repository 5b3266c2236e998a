package io.kha.internal.util;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.YAMLException;

/** Why {@link YamlDocuments} does not read a text. The message begins with the line, and quotes no value, which may be a secret. */
public final class UnreadableYaml extends YAMLException {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final boolean syntax;

    UnreadableYaml(int line, @Nullable String what, boolean syntax) {
        super("line " + line + ": " + what);
        this.line = line;
        this.syntax = syntax;
    }

    public int line() {
        return line;
    }

    /** The message as a sentence with a subject such as "the manifest". */
    public String about(String subject) {
        return subject + (syntax ? " is not YAML: " : " cannot be read: ") + getMessage();
    }
}
