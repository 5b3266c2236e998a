package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.Templates;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What kubeadm writes without being told, by the lists of {@code kubeadm-own.yaml}. */
final class KubeadmsOwn {
    private static final Map<String, Pattern> LISTS =
            Documents.first(Templates.text("kubeadm-own.yaml")).properties().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            Map.Entry::getKey,
                            list -> Pattern.compile(Lists.stream(list.getValue())
                                    .map(JsonTrees::asText)
                                    .collect(Collectors.joining("|")))));

    private KubeadmsOwn() {}

    static boolean has(String list, String word) {
        return Objects.requireNonNull(LISTS.get(list), list).matcher(word).matches();
    }

    /** The flags or fields that kubeadm never leaves out. */
    static Stream<String> always(String list) {
        return Stream.of(Objects.requireNonNull(LISTS.get("always " + list), list)
                .pattern()
                .split("[| ]"));
    }

    /** The fields of a document that somebody has chosen. */
    static Map<String, Object> chosen(String kind, JsonNode document) {
        return Documents.without(
                document,
                (path, value) -> has(kind, path + "=" + (value.isValueNode() ? asText(value) : value.toString())));
    }
}
