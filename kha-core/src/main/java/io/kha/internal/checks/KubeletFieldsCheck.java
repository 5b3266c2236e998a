package io.kha.internal.checks;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.releases.KubeletFields;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Shown;
import io.kha.internal.util.Spelling;
import java.util.List;
import java.util.Map;

/**
 * Compares the names and types of kubelet fields with the KubeletConfiguration. It only warns, because a newer kubelet may have more fields,
 * and because definitions that earlier releases of kha accepted must still open. Validating and planning are {@link #strict}.
 */
public record KubeletFieldsCheck(Findings findings) {
    private static final String DURATION = "[-+]?(0|([0-9.]++(ns|[u\u00b5\u03bc]s|ms|s|m|h))++)";

    /** Turns the warning about a value of the wrong type into an error. */
    public static Diagnostic strict(Diagnostic it) {
        return it.code().equals(ErrorCode.INVALID_KUBELET_VALUE)
                ? it.as(Diagnostic.Severity.ERROR, it.where()).withCode(ErrorCode.INVALID_DEFINITION)
                : it;
    }

    void check(String where, Map<String, Object> fields) {
        if (!fields.isEmpty()) {
            value(where, fields, KubeletFields.ROOT);
        }
    }

    private void value(String where, Object value, String type) {
        if (!fits(value, type)) {
            findings.warning(
                    ErrorCode.INVALID_KUBELET_VALUE,
                    where,
                    "the kubelet expects " + described(type) + " here. It cannot load a configuration with this value",
                    remedy(value, type));
        } else if (value instanceof List<?> items && type.startsWith("[]")) {
            for (int i = 0; i < items.size(); i++) {
                value(where + "[" + i + "]", items.get(i), type.substring(2));
            }
        } else if (value instanceof Map<?, ?> fields && !type.equals("any")) {
            fields.forEach((name, field) -> field(where, name.toString(), field, type));
        }
    }

    private void field(String parent, String name, Object value, String parentType) {
        var where = parent + "." + Shown.plain(name);
        var known = KubeletFields.of(parentType);
        var type = parentType.startsWith("{}") ? parentType.substring(2) : known.get(name);
        if (type != null) {
            value(where, value, type);
            return;
        }
        if (!findings.knowsRelease) {
            findings.unknown(where, "the kubelet field " + Shown.quoted(name));
            return;
        }
        var otherwise = name.matches("extraArgs|flags|.*-.*")
                ? Remedies.of("put kubelet flags under kubeadm.extraArgs.kubelet, or under kubeletArgs in a pool")
                : Remedies.manual(
                        "correct or remove the field, unless it was added after Kubernetes 1." + Release.NEWEST);
        findings.warning(
                where,
                "unknown kubelet field " + Shown.quoted(name) + ". The kubelet will ignore it, or fail to start",
                Spelling.nearest(name.replaceAll("[-_]", ""), known.keySet())
                        .map(key -> KeyEdits.rename(where, key))
                        .orElse(otherwise));
    }

    private static boolean fits(Object value, String type) {
        return switch (type) {
            case "any" -> true;
            case "string" -> value instanceof String;
            case "boolean" -> value instanceof Boolean;
            case "number" -> value instanceof Number;
            case "integer" -> value instanceof Number number && number.doubleValue() % 1 == 0;
            case "duration" -> value instanceof String text && text.matches(DURATION);
            default -> type.startsWith("[]") ? value instanceof List : value instanceof Map;
        };
    }

    private static String described(String type) {
        return switch (type) {
            case "string", "number" -> "a " + type;
            case "boolean" -> "true or false";
            case "integer" -> "a whole number";
            case "duration" -> "a duration in h, m or s";
            default -> type.startsWith("[]") ? "a list" : "a mapping";
        };
    }

    private static Remedies remedy(Object value, String type) {
        if (type.equals("string") && (value instanceof Number || value instanceof Boolean)) {
            return KeyEdits.write(value.toString()).as("write \"" + value + "\" in quotes");
        }
        return value instanceof String text
                        && (type + " " + text).matches("boolean (true|false)|integer -?\\d{1,18}|number [\\d.]{1,18}")
                ? KeyEdits.setYaml(KeyEdits.HERE, text).as("write " + text + " without quotes")
                : Remedies.of("write " + described(type));
    }
}
