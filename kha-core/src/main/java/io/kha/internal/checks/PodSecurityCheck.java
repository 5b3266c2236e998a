package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Addon;
import io.kha.Manifests;
import io.kha.internal.model.Draft;
import io.kha.internal.model.PodSecurity;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.userfiles.ManifestSecrets;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the pod security standards that add-ons give their namespaces. */
final class PodSecurityCheck {
    private PodSecurityCheck() {}

    /** @param addons by their places in the definition */
    static void check(Map<String, Addon> addons, Draft draft, Findings findings) {
        addons.forEach((place, addon) -> {
            var where = place + ".podSecurity";
            var level = addon.podSecurity();
            if (level.isEmpty()) {
                return;
            }
            if (!PodSecurity.LEVELS.contains(level)) {
                findings.error(
                        where,
                        Shown.quoted(level) + " is not a pod security standard",
                        "use one of " + String.join(", ", PodSecurity.LEVELS));
                return;
            }
            if (VersionCheck.lacks(draft, Release::hasPodSecurity)) {
                findings.error(
                        where,
                        "the pod security standards need Kubernetes 1.25 or later",
                        Remedies.either("upgrade the cluster first", Remedies.manual("remove podSecurity")));
            }
            var namespace = "the namespace " + Shown.plain(addon.namespace());
            for (var other : addons.values()) {
                levels(other, addon.namespace()).stream()
                        .filter(its -> !its.equals(level))
                        .findFirst()
                        .ifPresent(its -> findings.error(
                                where,
                                "the add-on " + Shown.plain(other.name()) + " gives " + namespace + " the standard "
                                        + Shown.quoted(its) + ", not " + level,
                                "give both add-ons the same pod security standard, or separate namespaces"));
            }
            var used = addon instanceof Manifests given
                    ? PodSecurity.ofWorkloads(given.text(), given.namespace())
                    : Set.<String>of();
            if (!used.isEmpty() && !used.contains(addon.namespace())) {
                findings.error(
                        where,
                        "the pod security standard is for " + namespace + ", but the add-on's workloads are in "
                                + Shown.plain(String.join(", ", used)),
                        "set the add-on's namespace to the namespace of its workloads");
            }
            var hardening = draft.hardening();
            if (hardening != null
                    && !level.equals(PodSecurity.PRIVILEGED)
                    && PodSecurity.exempt(draft, hardening).contains(addon.namespace())) {
                findings.warning(
                        where,
                        "hardening exempts " + namespace + ", so " + level + " is not enforced there",
                        Remedies.either("use another namespace", KeyEdits.remove("podSecurity")));
            }
        });
    }

    /** The standards that an add-on gives a namespace, by its setting or by a label in its manifests. */
    private static List<String> levels(Addon addon, String namespace) {
        var levels = new ArrayList<String>();
        if (addon.namespace().equals(namespace) && PodSecurity.LEVELS.contains(addon.podSecurity())) {
            levels.add(addon.podSecurity());
        }
        if (addon instanceof Manifests given && given.text().contains(PodSecurity.LABEL)) {
            ManifestSecrets.eachObject(
                    given.text(),
                    object -> PodSecurity.ofNamespace(object)
                            .filter(_ -> asText(object.at("/metadata/name")).equals(namespace))
                            .ifPresent(levels::add));
        }
        return levels;
    }
}
