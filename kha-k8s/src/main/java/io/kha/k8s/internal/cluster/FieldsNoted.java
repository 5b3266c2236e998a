package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.FieldMarks;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Base64Text;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code addons/fields-noted}: the cluster has the {@link FieldMarks} of each object before it is applied. Those of the version that is
 * still there stay, under its digest. They are in a Secret and not on the objects, because they tell of the keys of Secrets.
 */
final class FieldsNoted extends ApiStep implements MaintenanceStep {
    private static final String NAME = "kha-fields";
    private static final String PATH = "/api/v1/namespaces/kube-system/secrets/" + NAME;
    private static final String NOTE = "record which fields the add-ons' objects have";
    private static final String CONTENT = "a short mark for each field";

    /** In base64. A Secret holds 1 MiB, which is two versions of this. Further objects are noted without their marks. */
    private static final int ROOM = 500_000;

    private final AddonObjects.Cache cache;

    FieldsNoted(AddonObjects.Cache cache) {
        super(StepId.ADDONS_FIELDS_NOTED, "kha has recorded which fields the add-ons set", Records.ALL);
        this.cache = cache;
    }

    /** The fields that an object had from its earlier manifest, has lost, and gets again from this one. */
    static List<FieldMarks.Field> removed(Desired desired, Doc there, Seen api) {
        var marks = Base64.getDecoder().decode(marks(stored(api), desired, Desired.digestOf(there)));
        return FieldMarks.removed(new String(marks, StandardCharsets.UTF_8), desired.body(), there.toString());
    }

    private static String marks(Doc stored, Desired object, String digest) {
        var version = versionKey(object, digest);
        return stored.text(stored.has(version) ? version : FoundObjects.key(object.path()));
    }

    /** A digest alone is shared by the objects that one manifest makes in several namespaces. */
    private static String versionKey(Desired object, String digest) {
        return FoundObjects.key(object.path()) + "-" + digest;
    }

    private static Doc stored(Seen api) {
        return Doc.object(api, PATH).orElse(Doc.NOTHING).at("data");
    }

    /** A Job cannot be changed, and a CRD has too many fields. */
    private Stream<AddonObjects.Item> marked(Cluster cluster) {
        return cache.of(cluster).all().filter(item -> !item.kind().matches("Job|CustomResourceDefinition"));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var api = fleet.advisory().seen(Fleet.API);
        var cluster = fleet.cluster();
        var installed = Records.installed(api).values();
        var wanted = marked(cluster).map(item -> item.in(api)).toList();
        var kept = installed.stream()
                .filter(each -> cluster.addons().kept().contains(each.addon()))
                .toList();
        if (wanted.isEmpty()) {
            return !installed.isEmpty() && kept.isEmpty() && stored(api).has()
                    ? Decision.change("the manifests are dropped", List.of(ObjectOps.delete(NOTE, PATH)))
                    : Decision.satisfied();
        }
        // Only with a change, so that the cluster of an earlier release has an empty plan.
        var due = new ManifestChanges(wanted, true, api, fleet).due();
        if (due.isEmpty()) {
            return Decision.satisfied();
        }
        var stored = stored(api);
        if (due.stream().allMatch(each -> marks(stored, each, each.digest()).equals(marksOf(each)))) {
            return Decision.satisfied();
        }
        var all = marksOf(wanted); // only these tell whether an object's marks have room
        if (due.stream()
                .allMatch(each -> marks(stored, each, each.digest()).equals(all.get(FoundObjects.key(each.path()))))) {
            return Decision.satisfied();
        }
        due.forEach(each -> Doc.object(api, each.path())
                .map(Desired::digestOf)
                .filter(digest -> digest.matches("[0-9a-f]{64}"))
                .ifPresent(digest -> all.put(versionKey(each, digest), marks(stored, each, digest))));
        kept.stream().map(each -> FoundObjects.key(each.path())).forEach(key -> all.putIfAbsent(key, stored.text(key)));
        var cell = new Cells.Cell<>(id(), CONTENT, _ -> Secret.of(FoundObjects.secret(NAME, all)));
        return noting(fleet.cells().content(cell, Content::of));
    }

    private static String marksOf(Desired object) {
        return Base64Text.encode(FieldMarks.of(object.body()));
    }

    private static Map<String, String> marksOf(List<Desired> objects) {
        var all = new TreeMap<String, String>();
        int size = 0;
        for (var each : objects) {
            var marks = marksOf(each);
            size += marks.length();
            all.put(FoundObjects.key(each.path()), size < ROOM ? marks : "");
        }
        return all;
    }

    private static Decision noting(Content body) {
        return Decision.change(
                "the add-ons have fields that kha has not recorded", List.of(ObjectOps.apply(NOTE, PATH, body)));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return marked(fleet.cluster()).findAny().isPresent()
                ? noting(new Content.Later(CONTENT))
                : Decision.satisfied();
    }
}
