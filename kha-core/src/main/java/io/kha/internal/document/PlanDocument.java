package io.kha.internal.document;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.kha.ErrorCode;
import io.kha.Highlight;
import io.kha.JsonDocument;
import io.kha.KhaException;
import io.kha.PlannedStep;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Agenda;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.JsonSize;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.RecordIntrospector;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.node.ObjectNode;

/**
 * A plan as JSON. Reading refuses documents with unknown, missing, null or duplicate fields: a reader must have seen everything that is
 * applied.
 *
 * @param format the version of the format: 5; or 4, whose problems have only text and codes; or 3, which also lacks {@code origin}; or 2, which also has nothing of the history; or 1, which also lacks {@code identity} and {@code destroys}
 * @param cluster the name of the cluster
 * @param origin what made the plan
 * @param identity the identity of the cluster; empty if there was no cluster
 * @param revision the last revision of the cluster's history that the plan builds on
 * @param updatesHistory whether an apply writes to that history
 * @param digest the plan's digest, for programs that read the document; kha computes it anew. Optional, like the estimate
 * @param estimate the seconds that an apply is expected to take; 0 if the document does not say
 * @param highlights what the plan begins with; since format 3
 * @param addresses the addresses that the hosts' DNS names had; a document without such hosts does not have the field
 * @param destroys what the steps destroy, repeated here for programs that read the document
 * @param executions the number of remote executions that planning took
 * @param absent the names of hosts that were allowed to be absent
 * @param problems errors and warnings
 * @param steps the steps that will change something
 */
public record PlanDocument(
        int format,
        String cluster,
        PlanOrigin origin,
        String identity,
        int revision,
        boolean updatesHistory,
        String digest,
        int estimate,
        List<Highlight> highlights,
        Map<String, String> addresses,
        List<Map<String, String>> destroys,
        int executions,
        Set<String> absent,
        List<SavedProblem> problems,

        @JsonDeserialize(contentConverter = SavedStep.Reader.class)
        List<PlannedStep> steps) {
    /** The format of new plans. */
    public static final int FORMAT = 5;

    private static final String MORE_HEAP = ": check that it is the right file, or give the JVM more heap with -Xmx";
    static final String TOO_LARGE = "the plan cannot be read: it needs more memory than the JVM has" + MORE_HEAP;
    private static final ObjectMapper JSON = JsonTrees.mapper(JsonTrees.factory())
            .annotationIntrospector(new RecordIntrospector())
            .addMixIn(JsonDocument.class, Strict.class)
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
            .build();

    /** Takes the place of {@link JsonDocument}'s own annotation, which ignores unknown fields. */
    @JsonIgnoreProperties
    private interface Strict {}

    /** The field {@code destroys} of a plan with these steps. */
    public static List<Map<String, String>> destroys(List<PlannedStep> steps) {
        return steps.stream()
                .flatMap(step -> step.losses().stream())
                .<Map<String, String>>map(loss -> new TreeMap<>(Map.of(
                        "kind",
                        loss.kind(),
                        "host",
                        loss.host(),
                        "name",
                        loss.name(),
                        "step",
                        loss.step(),
                        "what",
                        loss.what())))
                .toList();
    }

    private PlanDocument withSteps(UnaryOperator<PlannedStep> change) {
        return with(steps.stream().map(change).toList());
    }

    private PlanDocument with(List<PlannedStep> changed) {
        return new PlanDocument(
                format,
                cluster,
                origin,
                identity,
                revision,
                updatesHistory,
                digest,
                estimate,
                highlights,
                addresses,
                destroys(changed),
                executions,
                absent,
                problems,
                changed);
    }

    /** Writes the plan in its format, so that a plan of an earlier version is still known as such. */
    public String write() {
        ObjectNode tree = JSON.valueToTree(with(List.of()));
        var written =
                format == 1 ? withSteps(step -> StepLosses.with(step, List.of())).steps : SimilarSteps.shortened(steps);
        var saved = written.stream().map(SavedStep::of).toList();
        tree.putPOJO("destroys", destroys).putPOJO("steps", saved); // a tree of them would be ten times as large
        lacking(format).propertyNames().forEach(tree::remove);
        tree.path("problems").forEach(it -> ((ObjectNode) it).remove(SavedProblem.lacking(format)));
        if (format < 5) {
            tree.path("highlights").forEach(it -> ((ObjectNode) it).remove(List.of("action", "components")));
        }
        if (addresses.isEmpty()) {
            tree.remove("addresses");
        }
        if (estimate == 0) { // a plan without steps, or of an earlier version
            tree.remove(List.of("digest", "estimate"));
        }
        return LineEndings.toLf(JSON.writeValueAsString(tree)) + "\n";
    }

    /** The fields that came after a format, with the values that stand for them. */
    private static ObjectNode lacking(int format) {
        var fields = JSON.createObjectNode();
        if (format < 2) {
            fields.put("identity", "").putArray("destroys");
        }
        if (format < 3) {
            fields.put("revision", 0).put("updatesHistory", false).putArray("highlights");
        }
        return format < 4 ? fields.set("origin", JSON.valueToTree(PlanOrigin.UNKNOWN)) : fields;
    }

    /** Returns the text of a saved plan's file. Plans grow with their hosts, so the heap is the only limit. */
    public static String text(Path file) {
        int limit = (int) Math.min(Runtime.getRuntime().maxMemory() / 6, 1 << 30) >> 20 << 20;
        var given = GivenFile.read(file, limit).asText(file);
        if (!given.trouble().isEmpty()) {
            throw ErrorCode.LOCAL_IO.exception("the saved plan cannot be read: " + given.trouble()
                    + (file.toFile().length() > limit ? MORE_HEAP : ": check the path, or save the plan again"));
        }
        return GivenText.of(given.bytes());
    }

    /**
     * Reads a plan.
     *
     * @throws KhaException if the text is not a plan, has another format or is damaged; the message says where
     */
    public static PlanDocument read(String json, Wording wording) {
        var save = Remedy.SAVE_PLAN.in(wording);
        var remedy = ": save it again with " + save;
        try {
            var text = GivenText.unmarked(Objects.requireNonNull(json, "json"));
            if (text.isBlank() || GivenText.isWebPage(text)) {
                throw ErrorCode.INVALID_FILE.exception(
                        "the text is not a saved plan, but " + (text.isBlank() ? "empty" : "a web page") + remedy);
            }
            if (!JsonSize.fits(JSON, text, Runtime.getRuntime().maxMemory())) {
                throw ErrorCode.INVALID_FILE.exception(TOO_LARGE);
            }
            var tree = JSON.readTree(text);
            var format = tree.path("format");
            if (!format.isInt()) {
                throw ErrorCode.INVALID_FILE.exception(
                        "the text is not a saved plan: \"format\" is missing; save a plan with " + save);
            }
            if (format.asInt(0) < 1 || format.asInt(0) > FORMAT) {
                throw Remedy.PLAN
                        .as("plan again with this version")
                        .exception(
                                ErrorCode.INVALID_FILE,
                                Wording.JAVA,
                                "the plan has format " + format.asInt(0)
                                        + ", but this version of kha reads formats 1 to " + FORMAT);
            }
            whole(tree, "", remedy);
            for (var field : lacking(format.asInt(0)).properties()) {
                if (((ObjectNode) tree).replace(field.getKey(), field.getValue()) != null) {
                    throw ErrorCode.INVALID_FILE.exception("the plan cannot be read: format " + format
                            + " does not have the field \"" + field.getKey() + "\"" + remedy);
                }
            }
            if (tree instanceof ObjectNode fields) {
                fields.putIfAbsent("addresses", fields.objectNode());
                fields.putIfAbsent("digest", fields.stringNode(""));
                fields.putIfAbsent("estimate", fields.numberNode(0));
            }
            if (tree.get("origin") instanceof ObjectNode origin) {
                origin.putIfAbsent("agenda", JSON.valueToTree(Agenda.AS_IN_RECIPE));
            }
            for (var problem : tree.path("problems")) {
                if (format.asInt(0) < 5 && problem instanceof ObjectNode fields) {
                    SavedProblem.complete(fields);
                }
            }
            for (var highlight : tree.path("highlights")) {
                if (highlight instanceof ObjectNode fields) {
                    fields.putIfAbsent("action", fields.stringNode(""));
                    fields.putIfAbsent("components", fields.arrayNode());
                }
            }
            var document = JSON.treeToValue(tree, PlanDocument.class);
            document.eachOnce(remedy);
            if (!document.destroys.equals(destroys(document.steps))) {
                throw ErrorCode.INVALID_FILE.exception(
                        "the plan cannot be read: \"destroys\" does not list what the steps destroy" + remedy);
            }
            return document.format == 1
                    ? document.withSteps(SavedStep::withInferredLosses)
                    : document.with(SimilarSteps.whole(
                            document.steps, Runtime.getRuntime().maxMemory() / 16, remedy));
        } catch (JacksonException e) {
            var at = e.getLocation();
            throw ErrorCode.INVALID_FILE.exception(
                    "the plan cannot be read"
                            + (at == null || at.getLineNr() < 1 ? "" : " (line " + at.getLineNr() + ")") + ": "
                            + (e instanceof UnexpectedEndOfInputException
                                    ? "the text is cut off"
                                    : e.getOriginalMessage())
                            + remedy,
                    e);
        }
    }

    /** Fails if anything in a plan is null. Jackson only checks fields, not the content of lists and maps. */
    private static void whole(JsonNode node, String at, String remedy) {
        if (node.isNull()) {
            throw ErrorCode.INVALID_FILE.exception("the plan cannot be read: " + Shown.plain(at) + " is null" + remedy);
        }
        node.properties().forEach(field -> whole(field.getValue(), at + "/" + field.getKey(), remedy));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            whole(node.get(i), at + "/" + i, remedy);
        }
    }

    /** Fails if a plan has two entries for one step on one host. */
    private void eachOnce(String remedy) {
        var places = new HashSet<List<String>>();
        for (var step : steps) {
            if (!places.add(List.of(step.id(), step.host()))) {
                throw ErrorCode.INVALID_FILE.exception("the plan cannot be read: the step " + Shown.quoted(step.id())
                        + " on " + Shown.quoted(step.host()) + " appears twice" + remedy);
            }
        }
    }
}
