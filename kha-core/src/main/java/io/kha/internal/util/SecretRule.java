package io.kha.internal.util;

import static io.kha.internal.util.JsonTrees.asText;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

/**
 * The one rule for what looks secret although nobody has declared it so: by its name, by the {@code name} beside a {@code value}, or by
 * its content. It is for what users write and programs say. kha's own keys are not its subject: {@code {secret: NAME}} is a reference.
 */
public final class SecretRule {
    public static final String MASK = "******";

    /**
     * How the name of a secret ends. Paths, {@code --token-auth-file} and {@code --anonymous-auth} do not. etcd's cluster token is only a
     * name, as are a chart's {@code existingSecret}, {@code imagePullSecret} and {@code tlsSecret}.
     */
    private static final String NAME = "(?=[-_ackpstelACKPSTEL][aceinopruACEINOPRU])" // only for speed
            + "(?<!/)(?i:passw(?:or)?d|passphrase|[_-]pass|(?-i:(?<=[a-z])Pass)|(?<=,)pass(?==)|(?<!cluster[_-])token|authorization"
            + "|(?<!existing|pull|tls)secret(?:[_-]?key)?|(?:certificate|private|access|api|encryption|signing|license)[_-]?key"
            + "|key-data|(?<![\\w-])auth)";

    /** Variables have freer names, such as {@code SECRET_KEY_BASE}, unless the end says that the value only points to a secret. */
    private static final String VARIABLE =
            "(?i:[\\w.-]{0,80}?(?:pass(?:word|wd|phrase)?|secret|token|key)s?(?![a-z])[\\w.-]{0,80}+"
                    + "(?<!name|file|path|dir|ttl))";

    private static final String IS = "\\\\{0,7}[\"']?[ \\t]*+[=:][ \\t]*+";

    private static final String SWITCH = "(?i:true|false|yes|no|none|null|nil)";

    /** Switches, the beginnings of blocks, the references of a definition, placeholders, and empty values. */
    private static final String PUBLIC = "(?![\"']?" + SWITCH + "(?![^\\s\"'\\\\,\\]}])|[{|>][-+]?\\n|\\{(?: ?}|file: )"
            + "|[\"']?(?:\\$[{(]|\\{\\{)|\\[?\\\\*(?:\"\\\\*\"|''))";

    /** Errors say "cannot fetch token: unexpected status", and "may require authorization: server message: ..". */
    private static final String SENTENCE = "(?<=token: |secret: )[A-Za-z][a-z]*+[: \\n]|server message:";

    /** What comes before the secret in an HTTP header. */
    public static final String SCHEME = "(?i:Basic |Bearer |Token )";

    private static final String LINE = "(?m)^[ \\t-]*+[\\w.-]{0,80}?" + NAME + IS + PUBLIC;

    private static final Pattern LOGIN = Pattern.compile("(?!git@)" + Logins.IN_ADDRESS.pattern());
    private static final Pattern KEY = Pattern.compile("(?:" + NAME + "|(?i:token|(?<![\\w-])pass))\\z");
    private static final Pattern VARIABLE_NAME = Pattern.compile(VARIABLE);
    private static final Pattern NO_SECRET = Pattern.compile("|" + SWITCH + "|\\$\\(\\w+\\)|\\$\\{\\w+}");

    /**
     * A login in a URL; a private key, which may lack its end, and whose lines may end in an escaped line feed; one in base64; a bootstrap
     * token; a signed token. The last group of each pattern here is a secret.
     */
    private static final List<Pattern> BY_CONTENT = List.of(
            LOGIN,
            Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----\\s*([A-Za-z0-9+/=\\\\\\s]*[A-Za-z0-9+/=])"),
            Pattern.compile(
                    "(LS0tLS1CRUdJTi[A-Za-z0-9]{0,20}(?:UFJJVkFURSBL|UklWQVRFIEtF|SVZBVEUgS0VZ)[A-Za-z0-9+/=]*+)"),
            Pattern.compile("(?<![\\w.-])[a-z0-9]{6}\\.([a-z0-9]{16})(?![\\w-]|\\.\\w)"),
            Pattern.compile("eyJ(?<![\\w-]eyJ)([\\w-]{8,}+\\.[\\w-]++\\.[\\w-]*+)"));

    private static final List<Pattern> BY_NAME = List.of(
            Pattern.compile("[?&](?i:sig|(?:x-amz-|x-goog-)?signature)=([^\\s\"]++)"),
            Pattern.compile(NAME + IS + PUBLIC + "\\[?(\\\\{0,7}[\"'])(.{1,4096}?)(?<!\\\\)\\1"),
            Pattern.compile(NAME + IS + PUBLIC + "(?!" + SENTENCE + ")\\[?+" + SCHEME
                    + "?+([^\\s\"'\\\\](?:\\S*[^\\s\"'\\\\,\\]}])?)"),
            // Go and curl take a proxy without http:// too.
            Pattern.compile(
                    "(?<!no_|NO_|no|No)(?:proxy|Proxy|PROXY)" + IS + "[\"']?+[^\\s\"'/:@]{1,80}+:([^\\s\"'/]{1,200})@"),
            Pattern.compile(
                    "(?=[aB-])(?:auth_pass|--certificate-key|--password|--token|Bearer)[ \\t]++(?!token\\b)([^\\s\"\\\\]++)"),
            Pattern.compile("name" + IS + "[\"']?" + VARIABLE + "[\"']?,?\\s*+\"?value" + IS + PUBLIC
                    + "(?:\"(?!/)|'(?!/)|(?![\"'/]))((?<=\")(?:[^\"\\\\\\n]|\\\\.){1,200}(?=\")|\\S(?:.*[^\\s\"'])?)"));

    /** A value without quotes goes to the end of its line, as does one with more after its quotes; a block as far as it is indented. */
    private static final List<Pattern> BY_LINE = List.of(
            Pattern.compile(LINE + "([^\\s\"'\\[].*|[\"'].*[^\\s\"',]$)"),
            Pattern.compile("(?m)^( *+)[\\w.-]{0,80}?" + NAME + ": [|>][-+]?\\n\\1 ++(.*+(?:\\n\\1 .*+)*+)"));

    private static final List<Pattern> IN_LOGS = Lists.concat(BY_CONTENT, BY_NAME);
    private static final List<Pattern> ALL = Lists.concat(IN_LOGS, BY_LINE);

    private SecretRule() {}

    /** Whether the text of a key, a flag or a field looks secret, or has a secret in it. */
    public static boolean looksSecret(String name, String value) {
        return isNamed(name, value) || !places(value, ALL).isEmpty();
    }

    /** The same for the {@code value} beside a {@code name}, as in a container's {@code env}. */
    public static boolean variableLooksSecret(String name, String value) {
        return isNamedVariable(name, value) || !places(value, ALL).isEmpty();
    }

    private static boolean isNamed(String name, String value) {
        return KEY.matcher(name.substring(name.lastIndexOf('/') + 1)).find()
                && !NO_SECRET.matcher(value).matches();
    }

    private static boolean isNamedVariable(String name, String value) {
        return isNamed(VARIABLE_NAME.matcher(name).matches() && !value.startsWith("/") ? "secret" : name, value);
    }

    public static boolean hasPrivateKey(String text) {
        return text.contains("PRIVATE KEY-----");
    }

    /** The secrets in a chart's values, an object of the API or a part of one, under the given key. */
    public static List<String> inTree(String key, JsonNode tree) {
        var found = new ArrayList<String>();
        walk(key, tree, found::add);
        return found;
    }

    /** A copy of such a tree with {@link #MASK} for each secret, and for all data of a Secret. */
    public static JsonNode maskedTree(JsonNode tree) {
        return walk("", tree, _ -> {});
    }

    private static JsonNode walk(String key, JsonNode node, Consumer<String> found) {
        if (node.isArray()) {
            var list = JsonNodeFactory.instance.arrayNode();
            node.forEach(item -> list.add(walk(key, item, found)));
            return list;
        }
        if (!node.isObject()) {
            return leaf(node, isNamed(key, asText(node)), found);
        }
        var kind = asText(node.path("kind"));
        if (kind.equals("CustomResourceDefinition")) {
            return node; // its descriptions speak of passwords, and have none
        }
        var copy = JsonNodeFactory.instance.objectNode();
        for (var field : node.properties()) {
            var name = field.getKey();
            var value = field.getValue();
            if (kind.equals("Secret") && List.of("data", "stringData").contains(name) && value.isObject()) {
                var data = copy.putObject(name);
                value.properties().forEach(it -> data.set(it.getKey(), leaf(it.getValue(), true, found)));
            } else if (name.equals("value") && value.isValueNode()) {
                copy.set(name, leaf(value, isNamedVariable(asText(node.path("name")), asText(value)), found));
            } else {
                copy.set(name, walk(name, value, found));
            }
        }
        return copy;
    }

    private static JsonNode leaf(JsonNode value, boolean whole, Consumer<String> found) {
        var text = value.isString() || value.isNumber() ? asText(value) : "";
        var secrets = whole && !text.isEmpty() ? List.of(text) : inText(text);
        secrets.forEach(found);
        return secrets.isEmpty() ? value : StringNode.valueOf(whole ? MASK : masked(text));
    }

    /** The secrets in a text with settings. */
    public static List<String> inText(String text) {
        var found = new ArrayList<String>();
        ALL.forEach(form -> form.matcher(text).results().forEach(it -> found.add(it.group(it.groupCount()))));
        LOGIN.matcher(text).results().forEach(login -> found.addAll(Logins.passwords("://" + login.group() + "@")));
        return found;
    }

    /** A text with settings, without its secrets. */
    public static String masked(String text) {
        return masked(text, places(text, ALL));
    }

    /** The same with each line in its place, for comparing. */
    public static List<String> maskedLines(String text) {
        var secret = places(text, ALL);
        secret.stream()
                .filter(at -> "\r\n".indexOf(text.charAt(at)) >= 0)
                .boxed()
                .toList()
                .forEach(secret::clear);
        return masked(text, secret).lines().toList();
    }

    /** What a program says, without its secrets. There a sentence goes on after a value. */
    public static String maskedLog(String text) {
        return masked(text, places(text, IN_LOGS));
    }

    /** The places in a text that are secret whatever their names. */
    public static BitSet byContent(String text) {
        return places(text, BY_CONTENT);
    }

    /** The places of the last group of each form. */
    public static BitSet places(String text, List<Pattern> forms) {
        var secret = new BitSet();
        forms.forEach(form -> form.matcher(text)
                .results()
                .forEach(it -> secret.set(it.start(it.groupCount()), it.end(it.groupCount()))));
        return secret;
    }

    /** The text with one mask for each run of these places. */
    public static String masked(String text, BitSet secret) {
        var clean = new StringBuilder(text.length());
        int done = 0;
        for (int start = secret.nextSetBit(0); start >= 0; start = secret.nextSetBit(done)) {
            clean.append(text, done, start).append(MASK);
            done = secret.nextClearBit(start);
        }
        return clean.append(text, done, text.length()).toString();
    }
}
