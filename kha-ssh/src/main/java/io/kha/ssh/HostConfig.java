package io.kha.ssh;

import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Home;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What OpenSSH's configuration says of one host, as {@code ssh -G} prints it. What would lead ssh elsewhere, or to other trust, and kha
 * cannot follow, is an {@link IllegalArgumentException} that names the line.
 */
final class HostConfig {
    private static final int MOST_KEYS = 100;
    private static final int LONGEST = 4096;
    private static final String JUMP = "proxyjump";
    private static final Set<String> TAKEN = Set.of(
            "hostname",
            "user",
            "port",
            "identityfile",
            "identityagent",
            "userknownhostsfile",
            "hostkeyalias",
            JUMP,
            "proxycommand",
            "certificatefile");

    /** Refused unless they are switched off. */
    private static final List<String> NOT_TAKEN =
            List.of("canonicalizehostname", "pkcs11provider", "knownhostscommand", "revokedhostkeys");

    private static final Pattern FORWARD = Pattern.compile(
            "(?:\\S*/)?ssh(?: -q)*(?: -W \\[?%h]?:%p(?: -q)* ([^-\\s]\\S*)| ([^-\\s]\\S*)(?: -q)* -W \\[?%h]?:%p)(?: -q)*");
    private static final Pattern TOKEN = Pattern.compile("%.?|\\$\\{[^}]*}");

    private final String alias;
    private final String useSystem;
    private final String usualUser;
    private final @Nullable String givenUser;
    private final Map<String, ConfigLine> first = new HashMap<>();
    private final List<ConfigLine> keys = new ArrayList<>();

    /** For {@code Match final}, ssh reads all lines again by the {@code HostName}, which is fixed from then on. */
    private @Nullable String finalName;

    /**
     * @param usualUser where the lines name none
     * @param givenUser goes before the lines, as in {@code user@host}
     */
    HostConfig(List<ConfigLine> lines, String alias, String usualUser, @Nullable String givenUser, Wording wording) {
        this.useSystem = "; use the system's ssh with " + Remedy.SYSTEM_SSH.in(wording);
        this.alias = alias;
        this.usualUser = usualUser;
        this.givenUser = givenUser;
        take(lines, null);
        if (all(lines)
                .anyMatch(line ->
                        line.keyword().equals("match") && line.words().stream().anyMatch("final"::equalsIgnoreCase))) {
            finalName = hostName().orElse(alias);
            take(lines, null);
        }
        for (var keyword : NOT_TAKEN) {
            line(keyword).filter(line -> !isOff(line)).ifPresent(line -> {
                throw line.refused("kha does not support " + line.typed() + useSystem);
            });
        }
    }

    /** Whether a {@code Host} line has this very name. */
    static boolean names(List<ConfigLine> lines, String name) {
        return all(lines)
                .anyMatch(line -> line.keyword().equals("host") && line.words().contains(name));
    }

    /** A {@code Host} line that ssh would take for a node's name, and not for the alias by which it is looked up. */
    static Optional<ConfigLine> onlyFor(List<ConfigLine> lines, String name, String alias) {
        return all(lines)
                .filter(line -> line.keyword().equals("host") && !line.words().contains("*"))
                .filter(line -> new HostPattern.Patterns(line.words()).matches(name))
                .filter(line -> !new HostPattern.Patterns(line.words()).matches(alias))
                .findFirst();
    }

    private static Stream<ConfigLine> all(List<ConfigLine> lines) {
        return Stream.concat(
                lines.stream(),
                lines.stream()
                        .filter(line -> !line.included().isEmpty())
                        .flatMap(line -> line.included().stream())
                        .flatMap(HostConfig::all));
    }

    /** @param doubtAbove a {@code Match} line around the file of which kha cannot tell whether it holds */
    private void take(List<ConfigLine> lines, @Nullable ConfigLine doubtAbove) {
        boolean active = true;
        var doubt = doubtAbove;
        for (var line : lines) {
            var keyword = line.keyword();
            var slot = keyword.equals("proxycommand") ? JUMP : keyword; // the first of the two counts
            if (keyword.equals("host") || keyword.equals("match")) {
                var holds = keyword.equals("host")
                        ? Optional.of(
                                new HostPattern.Patterns(line.words()).matches(finalName == null ? alias : finalName))
                        : matches(line);
                active = holds.orElse(true);
                doubt = holds.isEmpty() ? line : doubtAbove;
            } else if (active && keyword.equals("include")) {
                for (var file : line.included()) {
                    take(file, doubt);
                }
            } else if (active && (TAKEN.contains(keyword) || NOT_TAKEN.contains(keyword)) && !first.containsKey(slot)) {
                if (doubt != null) {
                    throw doubt.refused(
                            "kha supports Match only with all, final, canonical, host, originalhost, user and localuser, and this Match block affects "
                                    + line.typed() + useSystem);
                }
                if (keyword.equals("identityfile")) {
                    keys.add(line);
                } else if (finalName == null || !keyword.equals("hostname")) {
                    first.put(slot, line);
                }
            }
        }
    }

    /** Empty if that depends on a criterion that kha does not take. */
    private Optional<Boolean> matches(ConfigLine line) {
        boolean certain = true;
        var words = line.words().stream()
                .flatMap(word -> List.of(word.split("=", 2)).stream())
                .iterator();
        while (words.hasNext()) {
            var word = words.next().toLowerCase(Locale.ROOT);
            var criterion = word.replaceFirst("^!", "");
            var patterns = criterion.matches("all|canonical|final") || !words.hasNext() ? "" : words.next();
            Optional<Boolean> holds = switch (criterion) {
                case "all" -> Optional.of(true);
                case "final", "canonical" -> Optional.of(finalName != null);
                case "host" ->
                    among(patterns.toLowerCase(Locale.ROOT), hostName().orElse(alias));
                case "originalhost" -> among(patterns.toLowerCase(Locale.ROOT), alias);
                case "user" -> among(patterns, user());
                case "localuser" -> among(patterns, System.getProperty("user.name"));
                default -> Optional.empty();
            };
            if (holds.equals(Optional.of(word.startsWith("!")))) {
                return Optional.of(false);
            }
            certain &= holds.isPresent();
        }
        return certain ? Optional.of(true) : Optional.empty();
    }

    private static Optional<Boolean> among(String patterns, String name) {
        return Optional.of(new HostPattern.Patterns(List.of(patterns.split(",", -1))).matches(name));
    }

    private Optional<ConfigLine> line(String keyword) {
        return Optional.ofNullable(first.get(keyword));
    }

    private static boolean isOff(ConfigLine line) {
        return line.value().matches("(?i)none|no|false");
    }

    Optional<String> hostName() {
        return line("hostname")
                .map(line -> expanded(line, line.value(), Map.of("%h", alias)).toLowerCase(Locale.ROOT));
    }

    Optional<String> keyAlias() {
        return line("hostkeyalias").map(line -> line.value().toLowerCase(Locale.ROOT));
    }

    String user() {
        return givenUser != null
                ? givenUser
                : line("user").map(ConfigLine::value).orElse(usualUser);
    }

    Optional<Integer> port() {
        return line("port").map(line -> {
            int port = line.value().matches("\\d{1,5}") ? Integer.parseInt(line.value()) : 0;
            if (port < 1 || port > 65535) {
                throw line.refused("a port from 1 to 65535 was expected, not " + line.value());
            }
            return port;
        });
    }

    List<Path> keys() {
        var files = keys.stream()
                .filter(line -> !isOff(line))
                .map(line -> path(line, line.value()))
                .distinct()
                .limit(MOST_KEYS + 1)
                .toList();
        if (files.size() > MOST_KEYS) {
            throw keys.get(MOST_KEYS).refused("a host has " + MOST_KEYS + " keys at most, as with ssh");
        }
        line("certificatefile")
                .filter(line -> !isOff(line)
                        && files.stream()
                                .noneMatch(key -> path(line, line.value()).equals(Path.of(key + "-cert.pub"))))
                .ifPresent(line -> {
                    throw line.refused(
                            "kha reads an SSH certificate only from the path of its IdentityFile followed by -cert.pub"
                                    + useSystem);
                });
        return files;
    }

    /** The agent's socket. One that the environment names is the caller's to give. */
    Optional<Path> agent() {
        return line("identityagent")
                .filter(line -> !isOff(line) && !line.value().matches("\\$?SSH_AUTH_SOCK|\\$\\{SSH_AUTH_SOCK}"))
                .map(line -> path(line, line.value().replaceFirst("^\\$(\\w+)$", "\\${$1}")));
    }

    boolean forbidsAgent() {
        return line("identityagent").filter(HostConfig::isOff).isPresent();
    }

    Optional<List<Path>> knownHosts() {
        return line("userknownhostsfile")
                .map(line -> isOff(line)
                        ? List.of()
                        : line.words().stream().map(word -> path(line, word)).toList());
    }

    /** The jump hosts in their order, each as {@code [user@]host[:port]}. An empty list if the lines say that there is none. */
    Optional<List<String>> jumps() {
        return line(JUMP).map(line -> {
            if (line.value().equalsIgnoreCase("none")) {
                return List.of();
            }
            var forward = FORWARD.matcher(String.join(" ", line.words()));
            if (!line.keyword().equals(JUMP) && !forward.matches()) {
                throw line.refused(
                        "kha runs no ProxyCommand, and supports only the form ssh -W %h:%p HOST" + useSystem);
            }
            var hosts = line.keyword().equals(JUMP) ? line.value() : forward.group(forward.group(1) == null ? 2 : 1);
            return List.of(expanded(line, hosts, tokens()).replace("ssh://", "").split(",", -1));
        });
    }

    private Path path(ConfigLine line, String text) {
        return Home.expanded(Path.of(expanded(line, text, tokens())));
    }

    private Map<String, String> tokens() {
        return Map.of(
                "%d", Home.directory(),
                "%u", System.getProperty("user.name"),
                "%h", hostName().orElse(alias),
                "%k", keyAlias().orElse(alias),
                "%n", alias,
                "%p", String.valueOf(port().orElse(22)),
                "%r", user());
    }

    private String expanded(ConfigLine line, String text, Map<String, String> tokens) {
        var length = new AtomicInteger(text.length());
        return TOKEN.matcher(text).replaceAll(token -> {
            var value = token.group().equals("%%") ? "%" : tokens.get(token.group());
            if (value == null) {
                throw line.refused("kha does not expand " + token.group() + " in " + line.typed()
                        + "; write its value there" + useSystem);
            }
            if (length.addAndGet(value.length()) > LONGEST) {
                throw line.refused("the value grows to more than " + LONGEST + " characters");
            }
            return Matcher.quoteReplacement(value);
        });
    }
}
