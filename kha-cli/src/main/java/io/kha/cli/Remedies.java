package io.kha.cli;

import java.util.Map;
import java.util.regex.Pattern;

/** The library's remedies name its calls. This puts the command's options in place of those for logins and saved plans. */
final class Remedies {
    private static final Map<String, String> OPTIONS = Map.of(
            "with .image(..)", "with --image",
            "with .helm(..)", "with --helm",
            "a .key(..), an .agent(..) or a .password(..)", "--key FILE, start an ssh-agent, or set KHA_SSH_PASSWORD",
            "with .passphrase(..)", "in KHA_SSH_PASSPHRASE",
            "with .key(..)", "with --key",
            " and give .agent(..)", "",
            "a password: set one,", "a password: set KHA_SUDO_PASSWORD,",
            "with Plan.toJson", "with kha plan --out",
            "with Kha.takeOver", "with kha take-over",
            "set passwords and jump hosts in Ssh",
                    "set KHA_SSH_PASSWORD and KHA_SUDO_PASSWORD, and name jump hosts by --ssh-config");

    private Remedies() {}

    static String inOptions(String text) {
        var said = text.replaceAll("\\.pin\\(\"([^\"]+)\",\\s+\"([^\"]+)\"\\)", "--pin $1=$2");
        for (var each : OPTIONS.entrySet()) {
            // A status wraps its lines.
            said = said.replaceAll(Pattern.quote(each.getKey()).replace(" ", "\\E\\s+\\Q"), each.getValue());
        }
        return JavaCalls.replaced(said);
    }
}
