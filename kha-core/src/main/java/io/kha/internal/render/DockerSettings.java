package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.DocumentText;
import io.kha.internal.util.JsonTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

/** Docker's settings, {@code daemon.json}. */
public final class DockerSettings {
    /** The path of the file on the host. */
    public static final String PATH = "/etc/docker/daemon.json";

    private static final List<String> BRIDGE = List.of("bridge", "bip", "mtu", "ip-masq");
    private static final String PROXY = "userland-proxy";
    private static final String MIRRORS = "registry-mirrors";
    private static final JsonMapper JSON = JsonTrees.mapper(JsonTrees.factory())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(
                    DeserializationFeature
                            .FAIL_ON_TRAILING_TOKENS) // or what follows an early closing brace would be lost
            .build();

    private final ObjectNode fields;

    private DockerSettings(ObjectNode fields) {
        this.fields = fields;
    }

    /** Reads a file's text; empty if it is anything but one JSON object. */
    public static Optional<DockerSettings> read(String text) {
        try {
            var tree = text.isBlank() ? JSON.createObjectNode() : JSON.readTree(text);
            return tree instanceof ObjectNode fields ? Optional.of(new DockerSettings(fields)) : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    /** The line at which a text that {@link #read} refuses goes wrong, counted from 1. */
    public static int faultyLine(String text) {
        try {
            JSON.readTree(text);
            return 1; // valid JSON, but not an object
        } catch (JacksonException e) {
            return e.getLocation() == null ? 1 : e.getLocation().getLineNr();
        }
    }

    /** The mirrors of Docker Hub, without slashes at their ends. */
    public List<String> mirrors() {
        return addresses(fields.path(MIRRORS));
    }

    /** Reads a list of mirrors in JSON, as {@code docker info} prints it; empty if there is none. */
    public static List<String> mirrors(String json) {
        return addresses(JsonTrees.orMissing(json));
    }

    /** Writes a list of mirrors as {@link #mirrors(String)} reads it. */
    public static String json(List<String> mirrors) {
        return JSON.valueToTree(mirrors).toString();
    }

    private static List<String> addresses(JsonNode list) {
        var all = new ArrayList<String>();
        list.forEach(each -> all.add(asText(each).replaceFirst("/+$", "")));
        return all;
    }

    /** Returns the file's text with other mirrors. All other settings stay. */
    public String with(List<String> mirrors) {
        var changed = fields.deepCopy();
        var list = changed.putArray(MIRRORS);
        mirrors.forEach(list::add);
        return text(changed);
    }

    /** Whether a field has this value. */
    public boolean has(String field, String value) {
        return asText(fields.path(field)).equals(value);
    }

    /** Returns the file's text with another value of a field. All other settings stay. */
    public String with(String field, String value) {
        return text(fields.deepCopy().put(field, value));
    }

    /** Returns the file's text with the settings of Docker's bridge for flanneld, which does the masquerading. */
    public String withBridge(String address, int mtu) {
        return text(fields.deepCopy().put("bip", address).put("mtu", mtu).put("ip-masq", false));
    }

    /** Only without its proxy does Docker set hairpin mode, which a pod needs to reach itself through a Service. */
    public DockerSettings withHairpin() {
        return new DockerSettings(fields.deepCopy().put(PROXY, false));
    }

    /** Whether the file has the setting of {@link #withHairpin}. Docker refuses the string {@code "false"}. */
    public boolean hasHairpin() {
        return fields.path(PROXY).equals(BooleanNode.FALSE);
    }

    /** Returns the file's text for a Docker that has no bridge at all. */
    public String bridgeOff() {
        return text(fields.deepCopy().remove(List.of("bip")).put("bridge", "none"));
    }

    /** The address of Docker's bridge with its prefix length; empty text if the file has none. */
    public String bip() {
        return asText(fields.path("bip"));
    }

    /** The text of a file with only the settings that {@link #withBridge} and {@link #withHairpin} change. */
    public String bridge() {
        // Null if the host has none. Earlier releases neither set nor saved it, and then it has to stay.
        return text(fields.deepCopy().retain(BRIDGE).set(PROXY, fields.get(PROXY)));
    }

    /** Returns the file's text with the settings of the bridge that {@link #bridge()} has given earlier, or with none. */
    public String withBridgeOf(String earlier) {
        var changed = fields.deepCopy().remove(BRIDGE);
        read(earlier).ifPresent(own -> changed.setAll(own.fields));
        if (changed.path(PROXY).isNull()) {
            changed.remove(PROXY);
        }
        return text(changed);
    }

    private static String text(ObjectNode fields) {
        return DocumentText.json(fields, Separators.Spacing.AFTER);
    }
}
