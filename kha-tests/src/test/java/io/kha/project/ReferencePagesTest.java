package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Rotation;
import io.kha.fixtures.Manual;
import io.kha.internal.recipe.removal.ResetRecipe;
import io.kha.internal.recipe.renewal.RenewalRecipe;
import io.kha.internal.recipe.rotation.RotationRecipe;
import io.kha.internal.recipe.state.ResetFiles;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.StepId;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Recipe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the manual's lists of steps and of files on hosts, and writes them with -Dkha.schema=write. */
class ReferencePagesTest {
    /** The page has one line for each of these, because the names in them depend on the definition. */
    private static final List<String> FOLDERS = List.of(
            "/etc/kha/snapshots/",
            "/etc/kubernetes/files/",
            "/etc/kubernetes/pki/existing-etcd/",
            "/etc/kubernetes/pki/rotation/",
            "/opt/cni/bin/",
            "/opt/kubernetes/bin/",
            "/run/kha/charts/");

    /** What a reset does with these depends on their content, which the page explains. */
    private static final Set<String> SHARED = Set.of(
            "/etc/cloud/templates/hosts.debian.tmpl",
            "/etc/containerd/config.toml",
            "/etc/docker/daemon.json",
            "/etc/hosts",
            "/root/.kube/config");

    /** A reset removes these from a cluster that uses Docker. The cluster that the sample resets does not. */
    private static final Set<String> OF_DOCKER =
            Set.of("/etc/docker/kha-bridge-before.json", "/etc/systemd/system/docker.service.d/kha-proxy.conf");

    /** These work for calls that show no plan, or are left out of the sample's plans because they only check or wait. */
    private static final Set<StepId> UNLISTED = EnumSet.of(
            StepId.BACKUP_SNAPSHOT,
            StepId.BINARIES_REQUESTS,
            StepId.JOIN_TOKEN,
            StepId.RESTORE_ALLOWED,
            StepId.RESTORE_QUORUM,
            StepId.SNAPSHOT_RESTORE_AWAITED);

    private static SampleOperations sample;

    /** The title of each step by its id, in the sections of the page. */
    private static final Map<String, Map<String, String>> SECTIONS = new LinkedHashMap<>();

    private static final Map<String, String> TITLES = new HashMap<>();
    private static final Set<String> IN_TURN = new TreeSet<>();

    @BeforeAll
    static void plan(@TempDir Path folder) throws IOException {
        sample = SampleOperations.in(folder);
        add("The standard recipe", Recipe.standard(new KubernetesApi()));
        add("Renewals", RenewalRecipe.of(Recipe.standard().placements(), List.of()));
        for (var stage : Rotation.values()) {
            add("Rotations", RotationRecipe.of(stage, Rotation.Key.values()));
        }
        add("Resets", ResetRecipe.ofHosts(List.of()));
        add("Resets", ResetRecipe.ofCluster());
        // Only plans have the steps that depend on a definition or a backup.
        sample.steps.forEach((id, title) -> {
            if (isOfAddon(id)) {
                var name = id.substring(id.indexOf('/') + 1);
                add("Add-ons", general(id), title.replace(" " + name + " ", " NAME "));
            } else {
                add(id.contains("restore") ? "Restores" : "Add-ons", id, title);
            }
        });
        var smoke = KubernetesApi.smoke("nginx:1.29");
        add("Only in your own recipe", smoke.id(), smoke.title());
    }

    private static void add(String section, Recipe recipe) {
        for (var placement : recipe.placements()) {
            add(section, placement.step().id(), placement.step().title());
            if (placement.rolling()) {
                IN_TURN.add(placement.step().id());
            }
        }
    }

    private static void add(String section, String id, String title) {
        if (TITLES.putIfAbsent(id, title) == null) {
            SECTIONS.computeIfAbsent(section, _ -> new LinkedHashMap<>()).put(id, title);
        }
    }

    private static boolean isOfAddon(String id) {
        return StepId.behind(id).filter(it -> id.startsWith(it.ofAddon(""))).isPresent();
    }

    private static String general(String id) {
        return isOfAddon(id) ? id.replaceFirst("/.*", "/NAME") : id;
    }

    @Test
    void steps_areThoseOfTheRecipes() throws IOException {
        var missing = EnumSet.allOf(StepId.class);
        TITLES.keySet().forEach(id -> missing.remove(StepId.behind(id).orElseThrow()));
        assertEquals(UNLISTED, missing, "plan a case with each new step in SampleOperations");
        var text = new StringBuilder();
        SECTIONS.forEach((section, steps) -> {
            text.append("## " + section + "\n\n")
                    .append(Manual.table("id", "what the step ensures", "subject", "one host at a time"));
            steps.forEach((id, title) -> text.append(Manual.row(
                    "`" + id + "`", title, Declaration.of(id).area().words(), IN_TURN.contains(id) ? "yes" : "")));
            text.append('\n');
        });
        Manual.check(getClass(), "reference/steps.md", "steps", text.toString());
    }

    @Test
    void files_areThoseThatPlansWrite() throws IOException {
        var writers = new TreeMap<String, Set<String>>();
        var resets = new HashMap<String, String>();
        sample.files.forEach((path, steps) -> {
            if (!path.startsWith("/var/lib/kha/")) {
                var shown = FOLDERS.stream()
                        .filter(path::startsWith)
                        .findFirst()
                        .orElse(path.replaceFirst("(?<=-)\\p{XDigit}{8}\\b|docker\\.io", "*"));
                steps.forEach(id ->
                        writers.computeIfAbsent(shown, _ -> new TreeSet<>()).add(general(id)));
                resets.put(shown, reset(path));
            }
        });
        assertTrue(writers.keySet().containsAll(FOLDERS) && writers.keySet().containsAll(SHARED), writers::toString);
        var alike = new LinkedHashMap<List<String>, List<String>>();
        writers.forEach((path, steps) -> alike.computeIfAbsent(
                        List.of(purpose(steps), resets.get(path)), _ -> new ArrayList<>())
                .add(path));
        var text = new StringBuilder(Manual.table("path", "written so that", "after a reset"));
        alike.forEach((it, paths) -> text.append(Manual.row(Manual.code(paths), it.get(0), it.get(1))));
        Manual.check(getClass(), "reference/files.md", "files", text.toString());
    }

    /** Restores and rotations rewrite many files, so they are named only for files of their own. */
    private static String purpose(Set<String> steps) {
        if (steps.contains(SampleOperations.DRILL)) {
            return "a drill can stop a component";
        }
        var standard = steps.stream()
                .filter(SECTIONS.get("The standard recipe")::containsKey)
                .toList();
        return (standard.isEmpty() ? steps.stream() : standard.stream())
                        .collect(Collectors.groupingBy(TITLES::get, LinkedHashMap::new, Collectors.toList()))
                        .entrySet()
                        .stream()
                        .map(it -> it.getKey() + " (" + Manual.code(it.getValue()) + ")")
                        .collect(Collectors.joining("; "));
    }

    private static String reset(String path) {
        if (SHARED.contains(path)) {
            return "[see below](#shared-files)";
        }
        if (Stream.of(ResetFiles.MARKED_UNITS, ResetFiles.MARKED_SETTINGS).anyMatch(it -> it.contains(path))) {
            return "removed in a cluster from binaries";
        }
        if (OF_DOCKER.contains(path) || !sample.afterReset.contains(path)) {
            return "removed";
        }
        return path.startsWith("/run/") ? "stays until a reboot" : "stays";
    }
}
