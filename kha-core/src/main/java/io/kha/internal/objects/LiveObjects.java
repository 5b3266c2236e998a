package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.step.ErrorCodes;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Urls;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Looks objects of any kind up in the API, and follows their owners. What the API does not answer is an {@link UnknownRead}. */
public record LiveObjects(Seen api) {
    public static final Read.Api CLAIMS = new Read.Api("/api/v1/persistentvolumeclaims");

    /** Where the API has these objects, if it serves their kinds. */
    public Map<ObjectName, Read.Api> paths(Collection<ObjectName> names) {
        var named = names.stream()
                .filter(name -> !name.name().isEmpty() && !name.apiVersion().isEmpty())
                .toList();
        var kinds = answers(named.stream().map(LiveObjects::kinds).toList());
        var paths = new LinkedHashMap<ObjectName, Read.Api>();
        for (var name : named) {
            Kinds.served(new Doc(kinds.getOrDefault(kinds(name), JSON.missingNode())), name.kind())
                    .map(resource -> resource.list(version(name), escaped(name.namespace())))
                    .ifPresent(list -> paths.put(name, new Read.Api(list + "/" + escaped(name.name()))));
        }
        return paths;
    }

    /** Those of the objects that exist. Takes two rounds of reads, however many they are. */
    public Map<ObjectName, JsonNode> of(Collection<ObjectName> names) {
        return at(paths(names));
    }

    /** Those of the objects that do not exist, also those that have gone with their CRD. */
    public List<ObjectName> missing(List<ObjectName> names) {
        var paths = paths(names);
        var found = at(paths);
        Predicate<ObjectName> gone = it -> paths.containsKey(it) ? !found.containsKey(it) : lacksCrd(it);
        together(names, gone::test);
        return names.stream().filter(gone).toList();
    }

    /** If only its version is no longer served, an object lives on in another. */
    private boolean lacksCrd(ObjectName name) {
        if (Kinds.isStrategic(name.apiVersion()) || name.name().isEmpty()) {
            return false;
        }
        var others = answers(List.of(new Read.Api("/apis/" + escaped(name.group())))).values().stream()
                .flatMap(group -> findTexts(group, "groupVersion").stream())
                .map(version -> new ObjectName(version, name.kind(), name.namespace(), name.name()));
        return paths(others.toList()).isEmpty();
    }

    /** The same for objects whose {@link #paths} are known. */
    public Map<ObjectName, JsonNode> at(Map<ObjectName, Read.Api> paths) {
        var objects = answers(paths.values());
        var found = new LinkedHashMap<ObjectName, JsonNode>();
        paths.forEach((name, path) -> found.compute(name, (_, _) -> objects.get(path)));
        return found;
    }

    /** The volume claims of all namespaces. */
    public List<JsonNode> claims() {
        return items(CLAIMS);
    }

    /** The objects of a list. */
    public List<JsonNode> items(Read.Api read) {
        var list = answers(List.of(read)).get(read);
        if (list == null) {
            throw new UnknownRead(Fleet.API, read, UnknownRead.Why.UNANSWERED, "HTTP 404");
        }
        return Lists.stream(list.path("items")).toList();
    }

    public static String uid(JsonNode object) {
        return asText(object.at("/metadata/uid"));
    }

    /** Makes sure that there are answers to reads which a step could not announce. Missing ones are asked for together. */
    public static void ask(Collection<? extends Read<?>> reads, Seen seen) {
        try {
            reads.forEach(seen::get);
        } catch (UnknownRead u) {
            throw u.with(reads);
        }
    }

    /** Applies a function to each item. What they need of the API is asked for together, so more items take no more rounds. */
    public static <T, R> List<R> together(Collection<T> items, Function<T, R> function) {
        var results = new ArrayList<R>();
        var unknown = new ArrayList<UnknownRead>();
        for (var item : items) {
            try {
                results.add(function.apply(item));
            } catch (UnknownRead u) {
                if (u.why() != UnknownRead.Why.UNASKED || !u.host().equals(Fleet.API)) {
                    throw u;
                }
                unknown.add(u);
            }
        }
        if (unknown.isEmpty()) {
            return results;
        }
        throw unknown.getFirst()
                .with(unknown.stream().flatMap(u -> u.reads().stream()).toList());
    }

    /** Without those that are not found. */
    Map<Read.Api, JsonNode> answers(Collection<Read.Api> reads) {
        ask(reads, api);
        var answers = new HashMap<Read.Api, JsonNode>();
        for (var read : new LinkedHashSet<>(reads)) {
            var answer = api.get(read);
            var object = Doc.answer(api, read.path()).node();
            if (answer.found() && !object.isNull()) {
                answers.put(read, object);
            } else if (answer.status() != 404) {
                var why = answer.found() ? "the answer is not JSON" : "HTTP " + answer.status();
                throw ErrorCodes.unanswered(read, answer.status(), why);
            }
        }
        return answers;
    }

    private static Read.Api kinds(ObjectName name) {
        return new Read.Api(Kinds.discovery(version(name)));
    }

    private static String version(ObjectName name) {
        return escaped(name.apiVersion()).replace("%2F", "/");
    }

    private static String escaped(String word) {
        return Urls.escaped(word).replace("%3A", ":");
    }
}
