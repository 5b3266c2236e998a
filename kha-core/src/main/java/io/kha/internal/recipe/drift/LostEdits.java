package io.kha.internal.recipe.drift;

import io.kha.Diagnostic;
import io.kha.Kubeadm;
import io.kha.Loss;
import io.kha.PlannedStep;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.settings.FixedSettings;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Rewrite;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The edits by hand that a plan overwrites. */
public final class LostEdits {

    private LostEdits() {}

    public static List<Loss> losses(PlannedStep step, Seen seen, Fleet fleet) {
        return edits(step, seen, fleet).stream()
                .map(edit -> Loss.of(
                        Loss.CHANGE_BY_HAND,
                        step.host(),
                        edit.path() + " (" + edit.name() + ")",
                        step.id(),
                        "this " + edit.verb() + ", and the plan overwrites "
                                + (edit.path().startsWith("/") ? "the file; " : "it; ")
                                + edit.howToKeep(fleet).text(fleet.cluster().wording())))
                .toList();
    }

    private static List<Edit> edits(PlannedStep step, Seen seen, Fleet fleet) {
        return ConfigMapEdits.withoutRepeats(step.ops().stream()
                .flatMap(op -> Rewrite.of(op).stream()
                        .filter(_ -> EditsByHand.areCompared(seen.host(), fleet.cluster()))
                        .flatMap(script -> overwritten(script, Rewrite.arguments(op), seen, fleet).stream()))
                .toList());
    }

    /** The one table of what scripts write anew. All others leave the settings in these files as they are. */
    private static List<Edit> overwritten(Rewrite script, List<String> arguments, Seen seen, Fleet fleet) {
        var defined = Baseline.Source.DEFINITION;
        var kubelet = new KubeletEdits(seen, fleet);
        return switch (script) {
            case UPGRADE -> EditsByHand.inDocuments(Baseline.Source.CONFIG_MAP, seen, fleet);
            case REBUILD ->
                Lists.concat(
                        EditsByHand.inDocuments(defined, seen, fleet), kubelet.flags(), EditsByHand.names(seen, fleet));
            case SET_NAMES -> EditsByHand.names(seen, fleet);
            case SET_CONTROL_PLANE ->
                Lists.concat(EditsByHand.inManifests(arguments, defined, seen, fleet), ConfigMapEdits.ofKubeadm(fleet));
            case ETCD_PATCHES -> ManifestEdits.of("etcd", defined, seen, fleet);
            case ETCD_FLAGS ->
                only(
                        ManifestEdits.of("etcd", defined, seen, fleet),
                        flag -> fleet.cluster().etcd().extraArgs().containsKey(flag.replaceFirst("^--", "")));
            case ROTATE_CONTROL_PLANE ->
                arguments.get(1).isEmpty()
                        ? List.of()
                        : only(
                                ManifestEdits.of("kube-controller-manager", defined, seen, fleet),
                                "--cluster-signing-cert-file"::equals);
            case SET_KUBE_PROXY ->
                Lists.concat(
                        ConfigMapEdits.ofKubeProxy(seen, fleet),
                        arguments.contains(AddonScripts.ONLY_ADDRESS) ? List.of() : ConfigMapEdits.ofKubeconfig(fleet));
            case RESTORE_ADDONS, RESTORE_CONFIG -> List.of(); // they write only the backup's ConfigMaps
            case STORE_KUBELET -> ConfigMapEdits.ofKubelet(fleet);
            case SET_KUBELET ->
                Lists.concat(
                        arguments.get(0).equals("keep") ? List.of() : kubelet.fields(defined),
                        arguments.get(0).equals("upload") ? ConfigMapEdits.ofKubelet(fleet) : List.of(),
                        arguments.size() == 2
                                ? List.of()
                                : only(kubelet.flags(), flag -> replaces(arguments, flag, seen)));
        };
    }

    private static List<Edit> only(List<Edit> edits, Predicate<String> name) {
        return edits.stream().filter(edit -> name.test(edit.name())).toList();
    }

    /** {@code set-kubelet} replaces each flag that a definition has ever named. */
    private static boolean replaces(List<String> arguments, String flag, Seen seen) {
        var named = String.join(" ", arguments) + " " + seen.text(Notes.SETTINGS + "kubelet-flag-names");
        return List.of(named.split("[\\s=]")).contains(flag);
    }

    /** Refuses a plan that takes from an apiserver the flag or the volume with which it decrypts, or its prefix in etcd. */
    public static List<Diagnostic> refusals(Reviewer.Draft plan) {
        var fleet = plan.fleet();
        var problems = new ArrayList<Diagnostic>();
        for (var master : fleet.answering(fleet.cluster().masters())) {
            var seen = fleet.seen(master);
            plan.steps().stream()
                    .filter(step -> step.host().equals(master.name()))
                    .flatMap(step -> essential(step, seen, fleet).stream())
                    .map(edit -> Reported.error(
                                    fleet,
                                    master.name(),
                                    "the plan would make "
                                            + (edit.name().equals(FixedSettings.PREFIX) ? "all objects" : "Secrets")
                                            + " unreadable",
                                    edit.howToKeep(fleet))
                            .withDetail(
                                    ": ",
                                    "it overwrites " + edit.path() + ", in which " + edit.name() + " " + edit.verb()))
                    .forEach(problems::add);
        }
        return problems;
    }

    private static List<Edit> essential(PlannedStep step, Seen seen, Fleet fleet) {
        // Without an answer, losses() throws too, and the plan is refused for that.
        return Known.asked(() -> edits(step, seen, fleet)).orElse(List.of()).stream()
                .filter(edit -> edit.path().equals(Apiservers.MANIFEST.path()) && !edit.removed())
                .filter(edit -> {
                    if (edit.name().equals(FixedSettings.PREFIX)) {
                        return FixedSettings.undefinedPrefix(fleet).isPresent();
                    }
                    var apiserver = StaticPod.of(seen, "kube-apiserver");
                    var defined = fleet.cluster()
                            .kubeadm()
                            .extraArgs(Kubeadm.Component.APISERVER)
                            .get(EncryptionConfig.FLAG);
                    var otherFile =
                            defined != null && !defined.equals(apiserver.flags().get(EncryptionConfig.FLAG));
                    // That step compares the keys of the two files.
                    return ManifestEdits.decrypts(apiserver, edit.name())
                            && !(otherFile && StepId.SETTINGS_CONTROL_PLANE.is(step));
                })
                .toList();
    }
}
