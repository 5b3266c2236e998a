package io.kha.internal.shell;

import io.kha.Secret;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How a script becomes root. Immutable and thread-safe.
 *
 * @hidden
 */
public final class Elevation {
    /** Runs scripts as the user that logs in. */
    public static final Elevation NONE = new Elevation(false, null, Wording.JAVA);

    /** Runs scripts with sudo, without a password. A user that is root does not need sudo. */
    public static final Elevation SUDO = new Elevation(true, null, Wording.JAVA);

    private static final int INLINE = 22 << 10; // below the packet that sshd takes at least (RFC 4253, 6.1)

    private static final byte[][] ESCAPES = IntStream.range(0, 0x100)
            .mapToObj(b -> escape((char) b).getBytes(StandardCharsets.US_ASCII))
            .toArray(byte[][]::new);

    private final boolean sudo;
    private final @Nullable Secret password;
    final Wording wording;

    private Elevation(boolean sudo, @Nullable Secret password, Wording wording) {
        this.wording = wording;
        this.sudo = sudo;
        this.password = password;
    }

    /** Runs scripts with sudo and a password, which is only used if sudo asks for it. */
    public static Elevation sudo(Secret password) {
        String text = password.revealText();
        if (text.isEmpty() || text.indexOf('\n') >= 0) {
            throw new IllegalArgumentException("a sudo password must be one line and not empty");
        }
        return new Elevation(true, password, Wording.JAVA);
    }

    /** Returns the same with remedies in this wording. */
    public Elevation in(Wording other) {
        return new Elevation(sudo, password, other);
    }

    /** How to start a script: the command line for the login shell, and the input before the script. */
    record Start(String commandLine, byte[] before) {}

    /**
     * Returns how to start a script that contains no secrets and needs no further input. The script becomes part of the command line, which
     * saves a round trip, because sshd accepts input only once the command runs. With sudo, or if the command line would be too long, the
     * script is sent as input instead: sudo logs command lines.
     */
    Start startInline(byte[] script) {
        String text = sudo || script.length > INLINE ? "" : escaped(script);
        if (text.isEmpty() || text.length() > INLINE) {
            Start start = start(script.length);
            byte[] before = Arrays.copyOf(start.before(), start.before().length + script.length);
            System.arraycopy(script, 0, before, start.before().length, script.length);
            return new Start(start.commandLine(), before);
        }
        return new Start("exec /bin/sh -c " + plain("eval \"$(printf %b \"" + text + "\")\""), new byte[0]);
    }

    /** Escapes a script for printf's %b (built into dash, bash and busybox), using only characters that no login shell changes. */
    private static String escaped(byte[] script) {
        byte[] text = new byte[script.length * 5];
        int length = 0;
        for (byte b : script) {
            byte[] escape = ESCAPES[b & 0xff];
            System.arraycopy(escape, 0, text, length, escape.length);
            length += escape.length;
        }
        return new String(text, 0, length, StandardCharsets.US_ASCII);
    }

    private static String escape(char c) {
        if (c == '\n') {
            return "\\n";
        }
        boolean plain = c >= ' ' && c <= '~' && "'\"\\!$`".indexOf(c) < 0;
        return plain
                ? String.valueOf(c)
                : "\\0" + Integer.toOctalString(0x200 | c).substring(1);
    }

    /** Returns how to start a script of this length. */
    Start start(int scriptBytes) {
        String boot = boot(scriptBytes);
        if (!sudo) {
            return new Start("exec /bin/sh -c " + plain(boot), new byte[0]);
        }
        if (password == null) {
            String root =
                    "[ $(id -u) = 0 ] && exec /bin/sh -c \"$1\"; export LC_ALL=C; exec sudo -n -H -- /bin/sh -c \"$1\"";
            return new Start("exec /bin/sh -c " + plain(root) + " sh " + plain(boot), new byte[0]);
        }
        byte[] secret = password.reveal();
        byte[] user = ("P=" + secret.length + "\nB=" + Words.quote(boot) + "\n" + Script.text("sudo"))
                .getBytes(StandardCharsets.UTF_8);
        byte[] before = new byte[user.length + secret.length];
        System.arraycopy(user, 0, before, 0, user.length);
        System.arraycopy(secret, 0, before, user.length, secret.length);
        return new Start("exec /bin/sh -c " + plain(boot(user.length)), before);
    }

    /** Why a script did not start, and what to do. */
    String explained(String complaint) {
        if (sudo && complaint.matches("(?s).*sudo: (command )?not found.*")) {
            return "sudo was not found on the host: install it there, or log in as root";
        }
        return (complaint.isEmpty() ? "no shell answered" : complaint) + " (" + remedy(complaint) + ")";
    }

    /** What to do about a script that did not start. */
    String remedy(String complaint) {
        if (complaint.contains(" has expired") || complaint.contains(" is expired")) { // by sshd, PAM or sudo
            return "an expired password or account also blocks SSH key authentication: change the password on the host, or have root lift the expiry with `chage -d \"$(date +%F)\" -M -1 -E -1 USER`";
        }
        if (!sudo) {
            return "the user's login shell must run commands (unlike nologin or rbash), and the host needs /bin/sh and dd";
        }
        if (complaint.contains("tty")) {
            return "sudo requires a terminal: remove requiretty for this user in sudoers";
        }
        if (complaint.contains("not allowed") || complaint.contains("not in the sudoers")) {
            return "the user may not run /bin/sh as root: allow it in sudoers";
        }
        if (password == null && !complaint.matches("(?is).*(password|authentication).*")) {
            return "the user's login shell must run commands, and `sudo -n /bin/sh` must work";
        }
        if (password == null) {
            return "sudo requires a password: " + Remedy.SUDO_PASSWORD.in(wording)
                    + ", or allow the user NOPASSWD in sudoers";
        }
        return "check the sudo password, and that the user may run /bin/sh as root";
    }

    /** Reads exactly a script of this length, because the input after it belongs to the script. */
    private static String boot(int bytes) {
        return "eval \"$(dd bs=" + bytes + " count=1 iflag=fullblock 2>/dev/null)\"";
    }

    /**
     * Quotes a word in a way that all login shells read alike. csh treats exclamation marks differently, and fish a backslash before a
     * backslash or quote.
     */
    private static String plain(String word) {
        boolean alike = word.indexOf('\'') < 0 && word.indexOf('!') < 0 && word.indexOf('\n') < 0;
        for (int at = word.indexOf('\\'); at >= 0; at = word.indexOf('\\', at + 1)) {
            alike &= at + 1 < word.length() && "n0".indexOf(word.charAt(at + 1)) >= 0; // the last is before the quote
        }
        if (!alike) {
            throw new IllegalStateException("login shells would read this word differently: " + word);
        }
        return Words.quote(word);
    }
}
