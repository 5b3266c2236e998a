package io.kha.internal.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.DefinitionFiles;
import io.kha.InvalidClusterException;
import io.kha.internal.step.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NormalFormTest {
    private static final String BASE =
            "name: prod\nkubernetes: 1.36.2\nmasters: [10.0.0.11]\nnetwork: {bridge: 10.244.0.0/16}\n";
    private static final String CHART =
            "addons: {install: [{name: shop, repository: 'https://charts.example.org', chart: shop, version: 1.0.0, values: ";

    @TempDir
    Path folder;

    private NormalForm inCheckout(String name, String value) throws IOException {
        var checkout = Files.createDirectory(folder.resolve(name));
        Files.writeString(checkout.resolve("values.yaml"), "replicas: " + value + "\n");
        var file = Files.writeString(
                checkout.resolve("cluster.yaml"), "# " + name + "\n" + BASE + CHART + "values.yaml}]}\n");
        return NormalForm.of(Definition.read(file), Inventory.EMPTY);
    }

    @Test
    void theFolderDoesNotCount_butWhatItsFilesHave() throws IOException {
        var form = inCheckout("one", "2");
        assertTrue(form.yaml().contains("values: values.yaml"), form::yaml);
        assertEquals(form, inCheckout("other", "2"));
        assertNotEquals(form.contents(), inCheckout("later", "3").contents());
    }

    private NormalForm withJob(String name, String image) throws IOException {
        var checkout = Files.createDirectory(folder.resolve(name));
        Files.writeString(
                checkout.resolve("check.yaml"),
                "{apiVersion: batch/v1, kind: Job, metadata: {name: check}, spec: {template: {spec: "
                        + "{restartPolicy: Never, containers: [{name: a, image: " + image + "}]}}}}");
        var file = Files.writeString(
                checkout.resolve("cluster.yaml"),
                BASE + "maintenance: {afterReturn: [{pause: 1m}, {job: check.yaml}]}");
        return NormalForm.of(Definition.read(file), Inventory.EMPTY);
    }

    @Test
    void aChangedFileOfAGateIsAnEdit() throws IOException {
        var form = withJob("one", "a");
        assertEquals(form, withJob("other", "a"));
        assertEquals(
                "[maintenance job check.yaml: the content has changed]",
                Edits.between(form, withJob("later", "b")).toString());
    }

    @Test
    void aFormThatWasRecordedWithItsValuesIsTheSame_andOtherSettingsStayAsTheyAre() throws IOException {
        var file = Files.writeString(
                folder.resolve("cluster.yaml"),
                BASE
                        + "system: {files: {/etc/a: {text: \"a\\n\", mode: '0640'}, /etc/b: {text: 'y'}, /etc/c: {text: '1e3'}}}\n"
                        + CHART + "{to: Zq7vX2mK, replicas: 2, share: 0.5}}]}");
        var form = NormalForm.of(Definition.read(file), Inventory.EMPTY);
        var whole = DefinitionFiles.of(file).toYaml();
        assertEquals(whole, form.yaml().replace(SecretReferences.WITHHELD, "Zq7vX2mK"));
        assertEquals(form, new NormalForm(whole, form.contents(), Map.of()).keeping(_ -> false));
    }

    @Test
    void aHiddenValueIsToldBesideAVisibleOne_alsoAfterAnEarlierRelease() {
        Function<String, NormalForm> of =
                values -> NormalForm.of(Definition.parse(BASE + CHART + values + "}]}"), Inventory.EMPTY);
        var form = of.apply("{pods: 1, to: a}");
        var both = of.apply("{pods: 2, to: b}");
        assertEquals(1, Edits.between(form, of.apply("{pods: 2, to: a}")).size());
        assertTrue(Edits.between(form, both).toString().matches(".*pods 1 -> 2.*hidden values change.*"));

        var digests = new TreeMap<>(form.contents());
        assertTrue(digests.keySet().removeIf(key -> key.endsWith(NormalForm.HIDDEN)));
        var released = new NormalForm(form.yaml(), digests, form.needs());
        assertTrue(released.matches(form));
        assertFalse(released.matches(of.apply("{pods: 1, to: b}")));
        assertTrue(Edits.between(released, both).toString().contains("hidden values may change"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CHART + "{db: {password: Zq7vX2mK}}}]}",
                CHART + "{routes: [{to: Zq7vX2mK}]}}]}",
                CHART + "\"{a: null, b: Zq7vX2mK}\\n\"}]}",
                CHART + "{env: [{name: DB_PASSWORD, value: Zq7vX2mK}]}}]}",
                CHART + "{extra: [{kind: Secret, stringData: {a: Zq7vX2mK}}]}}]}",
                CHART + "\"{b: null, extra: [{kind: Secret, stringData: {a: Zq7vX2mK}}]}\\n\"}]}",
                CHART + "{dsn: 'postgres://app:Zq7vX2mK@db/shop'}}]}",
                "kubeadm: {extraArgs: {apiserver: {client-secret: Zq7vX2mK}}}",
                "system: {files: {/etc/shop.ini: {text: \"[db]\\npassword = Zq7vX2mK\\n\"}}}",
                "addons: {install: [{name: db, manifests: \"{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {a: Zq7vX2mK}}\\n\"}]}"
            })
    void aPlainPasswordIsWithheld_andNothingTakesItsPlace(String setting) {
        var form = NormalForm.of(Definition.parse(BASE + setting), Inventory.EMPTY);
        assertFalse(form.toString().contains("Zq7v"), form::toString);
        assertEquals(1, form.needs().size());
        assertEquals(form, form.keeping(_ -> false));
        var refusal = assertThrows(InvalidClusterException.class, () -> Definition.parse(form.yaml()));
        assertTrue(refusal.getMessage().contains("looks secret"), refusal::getMessage);
    }
}
