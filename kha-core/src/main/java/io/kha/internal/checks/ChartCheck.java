package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Chart;
import io.kha.internal.model.ChartValues;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Checks one chart. */
final class ChartCheck {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,249}");
    private static final Pattern VERSION =
            Pattern.compile("v?[0-9]{1,20}\\.[0-9]{1,20}\\.[0-9]{1,20}([-+][0-9A-Za-z.+-]{1,100})?");

    private ChartCheck() {}

    /** @param named whether it is that of a network by name, whose version {@link NetworkCheck} knows more of */
    static void check(String where, Chart chart, boolean named, Findings findings) {
        chart.path()
                .ifPresentOrElse(
                        path -> local(where + ".chart", path, findings), () -> remote(where, chart, named, findings));
        access(where, chart, findings);
        AddonCheck.namespace(where, chart, findings);
        if (!ReadErrors.of(chart).isEmpty()) {
            findings.missing(
                    where + ".values",
                    Shown.plain(ReadErrors.of(chart)),
                    "give the values as one mapping in YAML, in UTF-8");
        }
        JsonNode values = JSON.valueToTree(chart.values());
        var exposed = ChartValues.lookingSecret(values);
        exposed.values().removeIf(JsonNode::isArray); // names of variables mislead too often
        if (!exposed.isEmpty()) {
            var keys = exposed.keySet().stream().map(Shown::quoted).toList();
            findings.warning(
                    where + ".values",
                    "whoever has the definition can read what seems to be a secret: " + String.join(", ", keys),
                    "move each of these Helm values to the chart's `secretValue`");
        }
        AddonCheck.timeout(where, chart.timeout(), findings);
        chart.secretValues().keySet().forEach(path -> secret(where + ".secretValue", path, chart, values, findings));
        for (var path : chart.publicValues()) {
            findings.text(where + ".publicValues", path);
            if (ChartValues.keys(path).stream().anyMatch(key -> key.matches("|\\*|\\[(?!\\d+]$).*"))) {
                findings.error(
                        where + ".publicValues",
                        Shown.quoted(path) + " is not a path of keys and [indexes]",
                        "write a path such as ingress.hosts or servers[0].name, without wildcards; it also covers the values beneath it");
            }
        }
    }

    private static void access(String where, Chart chart, Findings findings) {
        if (chart.usesPlainHttp() && !chart.repository().startsWith("oci://")) {
            findings.error(
                    where + ".plainHttp",
                    "plainHttp is only for a chart from an oci repository",
                    KeyEdits.remove("it"));
        } else if (chart.usesPlainHttp()
                && (chart.login().isPresent() || !chart.ca().isEmpty())) {
            findings.error(
                    where + ".plainHttp",
                    "the chart's settings `login` and `ca` need TLS, but `plainHttp` turns TLS off",
                    Remedies.manual("remove them; or give the registry a certificate, and remove plainHttp"));
        }
        if ((chart.login().isPresent() || !chart.ca().isEmpty())
                && !chart.repository().matches("(?s)(https|oci)://.*")) {
            findings.error(
                    where + (chart.login().isPresent() ? ".login" : ".ca"),
                    "login and ca are only for a chart from an https or oci repository",
                    "give the chart such a repository, or remove them");
        }
        chart.login().ifPresent(login -> AccessCheck.login(where + ".login", login.user(), login.password(), findings));
        if (!chart.ca().isEmpty()) {
            AuthenticationCheck.authority(where + ".ca", chart.ca(), findings);
        }
    }

    private static void local(String where, Path path, Findings findings) {
        findings.text(where, path.toString());
        if (!Files.isRegularFile(path) && !Files.isRegularFile(path.resolve("Chart.yaml"))) {
            findings.missing(
                    where,
                    Shown.quoted(path.toString()) + " is neither a file nor a directory with Chart.yaml",
                    "give a chart's archive or directory; or its name together with a repository and a version");
        } else if (Files.isRegularFile(path) && path.toString().matches("(?is).*\\.(ya?ml|json)")) {
            findings.error(
                    where,
                    Shown.quoted(path.toString()) + " is not the archive of a chart",
                    "give the directory that has Chart.yaml, or an archive from `helm package`; give plain objects as manifests");
        }
    }

    private static void remote(String where, Chart chart, boolean named, Findings findings) {
        if (chart.repository().contains("@")) {
            // The message does not repeat the URL: the part before the @ may have a password.
            findings.error(
                    where + ".repository",
                    "the URL contains a user name",
                    Remedies.manual("remove it from the URL, and give user and password as the chart's login"));
        } else if (!NameForms.web(chart.repository().replaceFirst("^oci://", "https://"))) {
            findings.error(
                    where + ".repository",
                    Shown.quoted(chart.repository()) + " is not an http, https or oci URL without a query",
                    "write it as https://charts.example.org or oci://registry.example.org/charts");
        }
        if (!NAME.matcher(chart.chart()).matches()) {
            findings.error(
                    where + ".chart",
                    Shown.quoted(chart.chart()) + " is not the name of a chart",
                    "write the name alone, such as cert-manager");
        }
        if (!VERSION.matcher(chart.version()).matches() && !named) {
            findings.error(
                    where + ".version",
                    Shown.quoted(chart.version()) + " is not an exact version",
                    "write all three parts, such as 1.18.2, so that every apply installs the same chart");
        }
    }

    private static void secret(String where, String path, Chart chart, JsonNode values, Findings findings) {
        var keys = ChartValues.keys(path);
        findings.text(where, path);
        if (Objects.requireNonNull(chart.secretValues().get(path)).revealText().isBlank()) {
            findings.error(
                    where,
                    "the secret for " + Shown.quoted(path) + " is empty",
                    "check the secret's source; if you mean an empty string, put it in the plain values");
        }
        var value = values;
        boolean taken = chart.secretValues().keySet().stream().anyMatch(other -> other.startsWith(path + "."));
        for (var key : keys) {
            boolean item = key.startsWith("[");
            boolean malformed = key.isEmpty() || (item ? !key.endsWith("]") : value.isArray());
            taken |= !item && !value.isObject() && ChartValues.isSet(value);
            value = ChartValues.child(value, key);
            if (key.isEmpty() || ((item || malformed) && value.isMissingNode())) {
                findings.error(
                        where,
                        Shown.quoted(path)
                                + (malformed
                                        ? " is not a path of keys and [indexes]"
                                        : " names an item that the values lack"),
                        "write a path such as auth.password or users[0].key (each list item must already exist in the values, at least as '')");
                return;
            }
        }
        if (taken || ChartValues.isSet(value)) {
            findings.error(
                    where, Shown.quoted(path) + " would replace another value of the chart", "remove one of the two");
        }
    }
}
