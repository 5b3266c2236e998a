package io.kha.ssh;

import io.kha.internal.util.Home;
import io.kha.internal.util.IoErrors;
import io.kha.internal.util.Shown;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads one configuration of OpenSSH with the files that it includes, and refuses the lines that ssh refuses. The limits are for all files together. */
final class ConfigReader {
    private static final Pattern LINE = Pattern.compile("(?s)([^\\s=]+)\\s*=?\\s*(.*)");
    private static final Pattern ONE_VALUE =
            Pattern.compile("hostname|user|port|identityfile|identityagent|hostkeyalias|certificatefile");

    /** Also those that ssh only tolerates, and those of vendors' builds. */
    private static final List<String> KEYWORDS = List.of("""
            addkeystoagent addressfamily afstokenpassing applemultipath batchmode bindaddress bindinterface canonicaldomains
            canonicalizefallbacklocal canonicalizehostname canonicalizemaxdots canonicalizepermittedcnames casignaturealgorithms
            certificatefile challengeresponseauthentication channeltimeout checkhostip cipher ciphers clearallforwardings compression
            compressionlevel connectionattempts connecttimeout controlmaster controlpath controlpersist dsaauthentication dynamicforward
            enableescapecommandline enablesshkeysign escapechar exitonforwardfailure fallbacktorsh fingerprinthash
            forkafterauthentication forwardagent forwardx11* gatewayports globalknownhostsfile* gssapi* hashknownhosts host hostbased*
            hostkeyalgorithms hostkeyalias hostname hpn* identitiesonly identityagent identityfile identityfile2 ignoreunknown include
            ipqos kbdinteractive* keepalive kerberos* kex* knownhostscommand localcommand localforward loglevel logverbose macs match
            nohostauthentication* none* numberofpasswordprompts obscurekeystroketiming passwordauthentication permitlocalcommand
            permitremoteopen pkcs11provider port preferredauthentications protocol protocolkeepalives proxycommand proxyjump
            proxyusefdpass pubkey* refuseconnection rekeylimit remotecommand remoteforward requesttty requiredrsasize revokedhostkeys
            rhosts* rsa* securitykeyprovider sendenv serveralivecountmax serveraliveinterval sessiontype setenv setuptimeout
            skeyauthentication smartcarddevice stdinnull streamlocalbind* stricthostkeychecking syslogfacility tag tcp* tisauthentication
            tunnel tunneldevice updatehostkeys useblacklistedkeys usekeychain useprivilegedport user userknownhostsfile
            userknownhostsfile2 useroaming usersh verifyhostkeydns versionaddendum visualhostkey warnweakcrypto xauthlocation""".split("\\s+", -1));

    // OpenSSH's own limits
    private static final int DEEPEST = 16;
    private static final int MOST_KNOWN_HOSTS = 32;

    private static final int MEBIBYTES = 16;
    private static final int MOST_PARTS = 250_000;

    private final List<String> known = new ArrayList<>(KEYWORDS);
    private Predicate<String> wanted = text -> !text.isEmpty() && !text.startsWith("#");
    private long size;
    private int parts;

    /** Only the Host lines, which tell the names that ssh knows. It is for ssh to complain about the file. */
    static List<ConfigLine> hostLines(Path file) {
        var reader = new ConfigReader();
        reader.wanted = Pattern.compile("(?i)^(host|include)[\\s=]").asPredicate();
        try {
            return reader.read(file, 0);
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    List<ConfigLine> read(Path file, int depth) {
        var lines = new ArrayList<ConfigLine>();
        try {
            size += Files.size(file);
            count(1, file.toString());
            SavedText.lines(
                    file,
                    MEBIBYTES,
                    StandardCharsets.UTF_8,
                    (number, saved) -> saved.lines()
                            .map(String::strip)
                            .filter(wanted)
                            .forEach(text -> lines.add(line(file + ", line " + number, text, depth))));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the SSH configuration " + file
                            + (e instanceof NoSuchFileException
                                    ? " does not exist"
                                    : " cannot be read: " + e.getMessage()),
                    e);
        }
        return lines;
    }

    private ConfigLine line(String place, String text, int depth) {
        var split = LINE.matcher(text);
        var words = split.matches() ? ConfigLine.words(split.group(2)) : List.<String>of();
        if (words.isEmpty()) {
            throw new IllegalArgumentException(
                    place + ": a keyword and its value were expected, with all quotes closed");
        }
        count(1 + words.size(), place);
        var line = new ConfigLine(place, split.group(1).replace("\"", ""), words, new ArrayList<>());
        var keyword = line.keyword();
        if (known.stream().noneMatch(pattern -> HostPattern.wildcard(pattern, keyword))) {
            throw line.refused(Shown.quoted(line.typed())
                    + " is not an ssh_config keyword; correct it, or name it in a line IgnoreUnknown above");
        }
        if (words.size() > 1 && ONE_VALUE.matcher(keyword).matches()
                || words.size() > MOST_KNOWN_HOSTS && keyword.equals("userknownhostsfile")) {
            throw line.refused(line.typed() + " has too many values; put one with spaces in quotes");
        }
        if (keyword.equals("ignoreunknown")) {
            var names = List.of(line.value().toLowerCase(Locale.ROOT).split(",", -1));
            count(100 * names.size(), place); // each is tried for all later lines
            known.addAll(names);
        } else if (keyword.equals("include")) {
            if (depth == DEEPEST) {
                throw line.refused("the files include each other in a cycle");
            }
            for (var word : words) {
                files(word, place).forEach(other -> line.included().add(read(other, depth + 1)));
            }
        }
        return line;
    }

    private void count(int more, String place) {
        parts += more;
        if (parts > MOST_PARTS || size > MEBIBYTES << 20) {
            throw new IllegalArgumentException(
                    place + ": with all that it includes, the SSH configuration has more than "
                            + (parts > MOST_PARTS ? MOST_PARTS + " words and files" : MEBIBYTES + " MiB")
                            + "; give kha a file with only the cluster's hosts");
        }
    }

    /** The files that a path with wildcards stands for, in the order of their names. On Windows, no Path can hold a wildcard. */
    private List<Path> files(String typed, String place) {
        var pattern = typed.replace(File.separatorChar, '/');
        int fixed = pattern.split("[*?\\[]", 2)[0].lastIndexOf('/') + 1;
        var start = Home.expanded(Path.of(pattern.substring(0, fixed)));
        var found = List.of(Home.expanded(Path.of("~/.ssh")).resolve(start));
        for (var part : pattern.substring(fixed).split("/", -1)) {
            found = found.stream()
                    .flatMap(folder -> within(folder, part, place).stream().sorted())
                    .toList();
        }
        return found.stream().filter(Files::isRegularFile).toList();
    }

    private List<Path> within(Path folder, String name, String place) {
        count(1, place);
        if (!name.matches(".*[*?\\[].*")) {
            return List.of(folder.resolve(name));
        }
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        var found = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(folder)) {
            var glob = folder.getFileSystem().getPathMatcher("glob:" + name);
            for (var entry : entries) {
                count(1, place);
                if (glob.matches(entry.getFileName())) {
                    found.add(entry);
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the directory " + folder + " cannot be read: " + IoErrors.reason(e), e);
        }
        found.removeIf(
                path -> !name.startsWith(".") && path.getFileName().toString().startsWith("."));
        return List.copyOf(found);
    }
}
