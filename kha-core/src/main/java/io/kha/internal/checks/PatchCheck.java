package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.render.Patches;
import io.kha.internal.util.Shown;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Checks kubeadm's patches. kubeadm skips a file whose name it does not understand, without failing. */
final class PatchCheck implements Check {
    private static final Pattern NAME = Pattern.compile("(" + String.join("|", Patches.TARGETS)
            + ")[A-Za-z0-9_-]{0,64}(?:\\+(strategic|merge|json))?\\.(?:yaml|json)");

    @Override
    public void check(Draft draft, Findings findings) {
        draft.kubeadm().patches().forEach((name, text) -> {
            var where = "kubeadm.patches." + Shown.plain(name);
            var parts = NAME.matcher(name);
            if (draft.binaries() != null || VersionCheck.lacks(draft, Release::takesPatches)) {
                findings.error(
                        where, "patches need kubeadm, and Kubernetes 1.22 or later", KeyEdits.remove("the patch"));
            } else if (name.startsWith("kubeletconfiguration")) {
                findings.error(
                        where, "kha patches only static pods", "set the fields in kubeadm.kubelet, or in a pool");
            } else if (name.startsWith("corednsdeployment")) {
                findings.error(where, "kha patches only static pods", "use the settings of the cluster's DNS");
            } else if (!parts.matches()) {
                findings.error(
                        where,
                        Shown.quoted(name) + " is not a name that kubeadm reads",
                        "name the patch TARGET[SUFFIX][+strategic|+merge|+json].yaml, with one of the targets "
                                + String.join(", ", Patches.TARGETS));
            } else if (parts.group(1).equals("etcd") && !draft.etcd().isStacked()) {
                findings.error(where, "etcd is not stacked, so it has no static pod", KeyEdits.remove("the patch"));
            } else {
                var type = parts.group(2) == null ? "strategic" : parts.group(2);
                GivenDocuments.all(where, "patch", text, findings).ifPresent(documents -> {
                    if (documents.isEmpty()) {
                        findings.error(where, "the patch is empty", KeyEdits.remove("the patch"));
                    }
                    documents.forEach(patch -> patch(where, parts.group(1), type, patch, findings));
                });
            }
        });
    }

    private static void patch(String where, String target, String type, JsonNode patch, Findings findings) {
        if (type.equals("json") ? !patch.isArray() : !patch.isObject()) {
            findings.error(
                    where,
                    "a patch of the type " + type + " is "
                            + (type.equals("json")
                                    ? "expected to be a list of operations"
                                    : "expected to be a YAML mapping that is a part of a Pod"),
                    "correct the patch or its name: only a name with +json takes a list of operations");
        } else if (type.equals("json")) {
            for (var operation : patch) {
                if (!asText(operation.path("op")).matches("add|remove|replace|move|copy|test")
                        || !asText(operation.path("path")).startsWith("/")) {
                    findings.error(
                            where,
                            "a JSON Patch operation lacks a known op, or its path",
                            "write each like {op: add, path: /spec/priority, value: 1}");
                } else if (!asText(operation.path("op")).equals("test")
                        && asText(operation.path("path")).matches("/spec(/containers(/0(/command|/image)?)?)?")) {
                    replaces(where, findings);
                }
            }
        } else {
            for (var container : patch.at("/spec/containers")) {
                var own = asText(container.path("name")).equals(target);
                if (type.equals("merge") || (own && (container.has("command") || container.has("image")))) {
                    replaces(where, findings);
                    return;
                } else if (!own && !container.has("image")) {
                    findings.error(
                            where,
                            "the patch adds a container without an image",
                            "to change the component's container, give it the name " + target);
                }
            }
        }
    }

    private static void replaces(String where, Findings findings) {
        findings.error(
                where,
                "the patch replaces the component's image or its command, which has all its flags",
                "set flags in extraArgs and the image in images.repository; change other fields of the container with a strategic patch");
    }
}
