package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Highlight;
import io.kha.internal.util.Lists;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * What a plan may show of one change of a chart: the values that are declared public, and those whose place and form together rule out
 * a secret. Neither is shown if a secret has the same text.
 */
public final class PublicValues {
    public static final JsonNode HIDDEN = StringNode.valueOf("(hidden)");

    private static final String SUFFIX = "([-+_][a-z0-9._-]{1,40})?";
    private static final String TAG = "(([a-z]{1,12}-)?(v?\\d{1,8}(\\.\\d{1,8}){0,3}" + SUFFIX
            + "|[0-9a-f]{7,40})|latest|stable|main|master|edge|nightly)";
    private static final String NAME = "[a-z0-9][a-z0-9._-]{0,99}";
    private static final String REPOSITORY = NAME + "(:\\d{1,5})?(/" + NAME + "){0,8}";
    private static final String DIGEST = "sha256:[0-9a-f]{64}";

    /** A place is the last words of a path, in which {@code imageTag}, {@code image_tag} and {@code image.tag} are the same. */
    private static final Map<Pattern, Pattern> FORMS = Map.ofEntries(
            form("images?( \\w+)? (tag|version)", TAG),
            form("image (repository|registry|name)", REPOSITORY),
            form("image digest", DIGEST),
            form("image", "(?=.*[/:])" + REPOSITORY + "(:" + TAG + ")?(@" + DIGEST + ")?"),
            form("tag|version", "v?\\d{1,4}(\\.\\d{1,4}){1,2}" + SUFFIX),
            form(
                    "cpu|memory|storage|size|size limit|capacity|(requests|limits)( \\w+){1,3}",
                    "\\d{1,6}(\\.\\d{1,3})?([mk]|[KMGTP]i?B?)|\\d{1,3}(\\.\\d{1,3})?"),
            form("port|replicas|replica count", "\\d{1,5}"),
            form("timeout|interval|period|retention|ttl|seconds", "(\\d{1,5}(ms|[smhdwy])){1,3}|\\d{1,5}"),
            form("log(ging)? ?level", "(?i)trace|debug|info|notice|warn|warning|error|fatal"),
            form("pull policy", "Always|IfNotPresent|Never"),
            form("type", "ClusterIP|NodePort|LoadBalancer|ExternalName|RollingUpdate|Recreate|OnDelete"),
            form("access modes?", "Read(WriteOnce(Pod)?|(Only|Write)Many)"),
            form("(storage|ingress|priority) class( name)?", NAME));

    /** Beneath these words users choose the keys, so {@code passwords.cpu} is no quantity. */
    private static final Pattern PRIVATE = Pattern.compile(
            "\\b(pass(word|wd|phrase)?|pwd|pin|secret|token|(api)?key|auth|cred(ential)?|login|user|licen[sc]e|env(ironment)?)s?\\b");

    private static final Pattern BETWEEN_WORDS = Pattern.compile("(\\[\\d+]|[\\W_])+|(?<=[a-z0-9])(?=[A-Z])");
    private static final Pattern ITEM = Pattern.compile("(.*)\\[([1-9]\\d{0,8})]");

    private final Chart chart;

    /** The texts that are declared secret, and those that only look so. */
    private final List<String> secrets = new ArrayList<>();

    private final List<String> suspected;

    /** The data of the chart's Secrets. Many have whole config files, so a user's declaration overrules these. */
    private final List<String> rendered;

    /** These texts may be shown wherever a template puts them. */
    private final Set<String> publicTexts = new HashSet<>();

    /**
     * @param former the values of the release, with the secret ones
     * @param formerKeys those of its keys that were given as secret
     * @param objects what the templates are known to give, with hooks
     */
    public PublicValues(
            Chart chart, Cluster cluster, JsonNode former, Set<String> formerKeys, Stream<JsonNode> objects) {
        this.chart = chart;
        var wanted = ChartValues.of(chart, cluster);
        Charts.of(cluster).stream()
                .flatMap(each -> each.secretValues().values().stream())
                .forEach(it -> secrets.add(it.revealText().strip()));
        suspected = Lists.concat(SecretRule.inTree("", former), SecretRule.inTree("", wanted));
        for (var key : Lists.concat(formerKeys, chart.secretValues().keySet())) {
            Stream.of(former, wanted)
                    .forEach(it ->
                            secrets.add(ChartValues.at(it, key).asString("").strip()));
        }
        secrets.removeIf(String::isEmpty);
        rendered = new ArrayList<>(ChartValues.decoded(ChartValues.inSecrets(objects)));
        // A template that puts a value into a Secret will put its successor there too.
        ChartValues.scalars(former).forEach((key, value) -> {
            var next = ChartValues.at(wanted, key);
            if (!next.equals(value) && overlaps(asText(value), rendered)) {
                rendered.add(asText(next));
            }
        });
        for (var tree : chart.publicValues().isEmpty() ? List.<JsonNode>of() : List.of(former, wanted)) {
            values(tree).forEach((key, value) -> {
                if (isDeclared(key) && ChartValues.isHidden(value) && !value.equals(HIDDEN)) {
                    publicTexts.add(asText(value));
                }
            });
        }
    }

    private static Map.Entry<Pattern, Pattern> form(String place, String form) {
        return Map.entry(Pattern.compile("\\b(" + place + ")$"), Pattern.compile(form));
    }

    /** The {@link ChartValues#scalars} of the former or the wanted values, with {@link #HIDDEN} for each that may be secret. */
    public Map<String, JsonNode> values(JsonNode values) {
        var all = scalars(values);
        all.replaceAll((key, value) ->
                !ChartValues.isHidden(value) || isPublic(key, asText(value), isDeclared(key)) ? value : HIDDEN);
        return all;
    }

    /** The same for an object of the chart. There even a small number may come from a secret. */
    public Map<String, JsonNode> fields(JsonNode object) {
        var kind = asText(object.path("kind")) + ".";
        var all = scalars(object);
        all.replaceAll((key, value) ->
                isPublic(kind + key, asText(value), publicTexts.contains(asText(value))) ? value : HIDDEN);
        return all;
    }

    /** Whether an edit is of a chart's {@code values} or {@code publicValues}. */
    public static boolean areEditedBy(Highlight edit) {
        return edit.subject().matches("(addons|network|cloudProvider)(\\..+)?\\.(values(\\..*)?|publicValues)");
    }

    /** One of these values for a line of a plan. A string has quotes if it could be taken for something else. */
    public static String text(JsonNode value) {
        boolean bare = value.equals(HIDDEN) || asText(value).matches("(?!(true|false|null|[-\\d]+)$)[\\w./:@+-]+");
        return Shown.plain(bare ? asText(value) : value.toString()).replaceAll(Shown.BREAK + "+", "; ");
    }

    /** Without what looks secret. An argument may be the value of the flag before it. */
    private static Map<String, JsonNode> scalars(JsonNode tree) {
        var all = ChartValues.scalars(SecretRule.maskedTree(tree));
        all.replaceAll((key, value) -> {
            var item = ITEM.matcher(key);
            var flag = item.matches() ? item.group(1) + "[" + (Integer.parseInt(item.group(2)) - 1) + "]" : key;
            return item.matches() && SecretRule.looksSecret(asText(ChartValues.at(tree, flag)), asText(value))
                    ? StringNode.valueOf(SecretRule.MASK)
                    : value;
        });
        return all;
    }

    private boolean isDeclared(String key) {
        return chart.publicValues().stream()
                .anyMatch(path -> Stream.of(".", "[").anyMatch(next -> (key + ".").startsWith(path + next))
                        && !PRIVATE.matcher(words(key.substring(path.length()))).find());
    }

    private boolean isPublic(String key, String text, boolean byUser) {
        return (byUser || (fits(words(key), text) && !overlaps(text, rendered)))
                && !text.contains(SecretRule.MASK)
                && secrets.stream().noneMatch(text::contains)
                && !overlaps(text, secrets)
                && !overlaps(text, suspected);
    }

    private static boolean fits(String place, String text) {
        return FORMS.entrySet().stream()
                        .anyMatch(it -> it.getValue().matcher(text).matches()
                                && it.getKey().matcher(place).find())
                && !PRIVATE.matcher(place).find();
    }

    private static String words(String key) {
        return BETWEEN_WORDS.matcher(key).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
    }

    private static boolean overlaps(String text, List<String> others) {
        return others.stream().anyMatch(other -> hasWord(other, text) || hasWord(text, other));
    }

    /** Only whole words count, because {@code 1Gi} is in a certificate by chance, and {@code 0} in most versions. */
    private static boolean hasWord(String text, String word) {
        return !word.isEmpty()
                && text.contains(word)
                && Pattern.compile("(?<!\\p{Alnum}|\\d\\.)" + Pattern.quote(word) + "(?!\\p{Alnum}|\\.\\d)")
                        .matcher(text)
                        .find();
    }
}
