package io.kha.scenarios.mistakes;

import io.kha.scenarios.mistakes.SchemaKey.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Makes up values for keys of the schema. It knows no key by its name. */
final class Values {
    /** One or two of each sort of text that the schema gives no form for. */
    private static final List<String> USUAL =
            List.of(("0 1 3 8080 50% 30m 24h 90d 10.0.0.12 10.0.0.23 10.0.0.81 10.32.0.0/16 fd00:10::/56"
                            + " 1.34.2 1.36.2 default kube-system other zone=a:NoExecute zone=a:NoSchedule 8080/tcp 0600 cpu 200m max-pods v"
                            + " vm.swappiness br_netfilter /srv /srv/data /etc/hosts example.org https://mirror.example.org registry.example.org/a:1")
                    .split(" ", -1));

    private static final JsonNode FIELDS = Checkout.tree("[{maxPods: 50}, {mode: ipvs}, {database: other}, {}]");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

    private final Random random;
    private final Checkout checkout;
    private final List<String> ofDocument = new ArrayList<>();

    Values(Random random, Checkout checkout) {
        this.random = random;
        this.checkout = checkout;
        collect(checkout.definition());
    }

    private void collect(JsonNode node) {
        if (node.isValueNode()) {
            ofDocument.add(node.asString());
        }
        node.propertyStream()
                .map(field -> field.getKey())
                .filter(name -> name.contains("/"))
                .forEach(ofDocument::add);
        node.forEach(this::collect);
    }

    <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Gives a key a value in the document, with all that it needs on the way there. */
    JsonNode put(JsonNode node, SchemaKey key, int depth) {
        if (depth == key.way().size()) {
            return of(key, node);
        }
        Level level = key.way().get(depth);
        if (level.step().equals(SchemaKey.ITEM)) {
            var list = node instanceof ArrayNode array ? array : JsonNodeFactory.instance.arrayNode();
            int at = random.nextInt(list.size() + 1);
            var item = put(list.path(at), key, depth + 1);
            list.remove(at);
            return list.insert(at, item);
        }
        var object = object(key, level.form(), node);
        var name = level.step();
        if (name.equals(SchemaKey.ENTRY)) {
            name = object.isEmpty() || random.nextBoolean()
                    ? text(key, "")
                    : any(List.copyOf(object.properties())).getKey();
        }
        return object.set(name, put(object.path(name), key, depth + 1));
    }

    /** A mapping of this form, with what fits of the former value. */
    private ObjectNode object(SchemaKey key, JsonNode form, JsonNode former) {
        var object = JsonNodeFactory.instance.objectNode();
        var keys = form.path("properties");
        boolean same = form.path("required").valueStream().allMatch(name -> former.has(name.asString()));
        former.forEachEntry((name, value) -> {
            if (keys.isMissingNode() || (keys.has(name) && (!isLocal(keys.path(name)) || (same && isInside(value))))) {
                object.set(name, value);
            }
        });
        for (var name : form.path("required")) {
            if (!object.has(name.asString())) {
                var child = key.child(form, name.asString(), keys.path(name.asString()));
                object.set(name.asString(), of(child, former.isValueNode() ? former : MissingNode.getInstance()));
            }
        }
        return object;
    }

    JsonNode of(SchemaKey key, JsonNode former) {
        var form = any(SchemaKey.forms(key.schema()));
        var type = form.path("type").toString();
        if (form.has("enum")) {
            return any(form.path("enum").valueStream().toList());
        } else if (form.has("items")) {
            var item = key.child(form, SchemaKey.ITEM, form.path("items"));
            return JsonNodeFactory.instance.arrayNode().add(of(item, MissingNode.getInstance()));
        } else if (form.path("additionalProperties").isObject()) {
            var entry = key.child(form, SchemaKey.ENTRY, form.path("additionalProperties"));
            return JsonNodeFactory.instance.objectNode().set(text(key, ""), of(entry, MissingNode.getInstance()));
        } else if (form.has("properties")) {
            return object(key, form, MissingNode.getInstance());
        } else if (type.equals("\"boolean\"")) {
            return BooleanNode.valueOf(!former.asBoolean(random.nextInt(4) == 0));
        } else if (type.contains("object") && (!type.contains("string") || random.nextBoolean())) {
            return FIELDS.get(random.nextInt(FIELDS.size())).deepCopy();
        }
        var pattern = Pattern.compile(form.path("pattern").asString(""));
        return StringNode.valueOf(Stream.generate(() -> isLocal(form) ? local() : text(key, former.asString("")))
                .limit(100)
                .filter(pattern.asPredicate())
                .findFirst()
                .orElse("none"));
    }

    /** Whether kha may open or download what such a text names. Those get only names of the checkout, so that a walk stays in it. */
    private static boolean isLocal(JsonNode form) {
        var type = form.path("type").toString();
        return type.contains("string") && !type.contains("number") && !form.has("pattern");
    }

    private static boolean isInside(JsonNode value) {
        return !value.asString().matches("[/~].*|.*://.*");
    }

    /** A file, a folder or a variable. */
    private String local() {
        var path = any(List.copyOf(checkout.files().keySet())).replace(Checkout.VARIABLES, "");
        return random.nextBoolean() ? path : path.replaceFirst("/.*", "");
    }

    String text(SchemaKey key, String former) {
        var numbers = NUMBER.matcher(former).results().toList();
        int source = random.nextInt(numbers.isEmpty() ? 5 : 8);
        if (source >= 5) { // a neighbour
            var number = any(numbers);
            return former.substring(0, number.start())
                    + Math.abs(Integer.parseInt(number.group()) + any(List.of(-1, 1)))
                    + former.substring(number.end());
        }
        // Descriptions have the defaults, the examples and the choices.
        var told = key.description().replaceFirst(random.nextBoolean() ? ".*(Default:|such as) " : "^", "");
        return any(source == 0 ? List.of(told.split("[.,;:]?( |$)", 0)) : source < 3 ? ofDocument : USUAL);
    }
}
