package io.kha;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Allocated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class DefinitionEditTest {
    private static final String HEAD = """
            # Production
            name: prod
            kubernetes: "1.35.8" # see the calendar
            masters: [10.0.0.11]
            network: {flannel: 10.244.0.0/16}
            """;

    private static final String HOSTS = HEAD + """
            workers:
              # rack 1
              - {name: "w[1:4]", address: "10.0.0.[21:24]"}
              - 10.0.0.40 # old
            pools:
              - name: gpu
                hosts: [w4, "10.0.0.[31:32]"]
            """;

    private static final String NAMED = HEAD.replace("10.0.0.11", "{name: m1, address: 10.0.0.11}");
    private static final String RANGE = "-  - {name: \"w[1:4]\", address: \"10.0.0.[21:24]\"}\n";
    private static final String MANIFEST = "apiVersion: v1\nkind: Namespace\nmetadata: {name: web}\n";
    private static final String SHOP = "oci://registry.example.org/shop";

    @TempDir
    Path folder;

    @Test
    void versionAndWorker_changeOneLineEach_andAreValidInAnotherCheckout() throws IOException {
        var first = Files.createDirectory(folder.resolve("first"));
        Files.writeString(first.resolve("web.yaml"), MANIFEST);
        var text = HOSTS + "addons: {install: [{name: web, manifests: web.yaml}]}\nssh: {knownHosts: ./known_hosts}\n";
        var file = Files.writeString(first.resolve("cluster.yaml"), text);

        var bumped = Definition.edit(file, Definition.read(file).with(c -> c.kubernetes("1.36.4")));
        assertEquals(text, Files.readString(file));
        assertEquals(text.replace("1.35.8", "1.36.4"), bumped);
        Files.writeString(file, bumped);
        var grown = Definition.edit(file, Definition.read(file).with(c -> c.addWorkers("10.0.0.50")));
        assertEquals(bumped.replace("# old\n", "# old\n  - 10.0.0.50\n"), grown);
        Files.writeString(file, grown);

        var moved = Definition.read(Files.move(first, folder.resolve("second")).resolve("cluster.yaml"));
        assertEquals("1.36.4", moved.kubernetes().toString());
        assertEquals(8, moved.workers().size());
    }

    @Test
    void hostCalls_changeOnlyTheirEntries() {
        var pool = "-    hosts: [w4, \"10.0.0.[31:32]\"]\n";
        assertAll(
                edit(HOSTS, c -> c.addWorkers(Host.of("x", "10.0.0.50")), "+  - {name: x, address: 10.0.0.50}"),
                edit(HOSTS, c -> c.addToPool("gpu", "10.0.0.33"), pool + "+    hosts: [w4, \"10.0.0.[31:33]\"]"),
                edit(HOSTS, c -> c.addToPool("gpu", "w1"), pool + "+    hosts: [w4, \"10.0.0.[31:32]\", w1]"),
                edit(HOSTS, c -> c.retire("10.0.0.40"), "-  - 10.0.0.40 # old\n+leaving: [10.0.0.40]"),
                edit(HOSTS, c -> c.retire("10.0.0.31"), pool + "+    hosts: [w4, 10.0.0.32]\n+leaving: [10.0.0.31]"),
                edit(HOSTS, c -> c.retire("w2"), RANGE + """
                        +  - {name: w1, address: 10.0.0.21}
                        +  - {name: "w[3:4]", address: "10.0.0.[23:24]"}
                        +leaving: [{name: w2, address: 10.0.0.22}]"""),
                edit(HOSTS, c -> c.replace("w4", Host.of("w9", "10.0.0.29")), RANGE + pool + """
                        +  - {name: "w[1:3]", address: "10.0.0.[21:23]"}
                        +  - {name: w9, address: 10.0.0.29}
                        +    hosts: [w9, "10.0.0.[31:32]"]
                        +leaving: [{name: w4, address: 10.0.0.24}]"""),
                edit(HOSTS, c -> c.takeOutForRepair("10.0.0.22"), "+outForRepair: [w2]"),
                edit(HOSTS + "outForRepair: [10.0.0.22]\n", c -> c.bringBack("w2"), "-outForRepair: [10.0.0.22]"),
                edit(
                        HOSTS + "outForRepair: [10.0.0.22, w1]\n",
                        c -> c.bringBack("w1"),
                        "-outForRepair: [10.0.0.22, w1]\n+outForRepair: [10.0.0.22]"),
                edit(
                        HEAD + "endpoint: nodeProxy\n",
                        c -> c.addMasters("10.0.0.12", "10.0.0.13"),
                        "-masters: [10.0.0.11]\n+masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]"),
                edit(HOSTS + "leaving: [w2]\n", c -> c.addWorkers("10.0.0.50"), "+  - 10.0.0.50"),
                edit(HEAD, c -> c.addWorkers("10.0.0.21"), "+workers: [10.0.0.21]"));
    }

    @Test
    void range_growsOnlyByAHostThatContinuesIt() {
        var named = HEAD + "workers:\n- {name: 'w[08:09]', address: '10.0.0.[8:9]', port: 2222}\n";
        var line = "-- {name: 'w[08:09]', address: '10.0.0.[8:9]', port: 2222}\n";
        assertAll(
                edit(
                        named,
                        c -> c.addWorkers(Host.of("w10", "10.0.0.10").port(2222)),
                        line + "+- {name: 'w[08:10]', address: '10.0.0.[8:10]', port: 2222}"),
                edit(named, c -> c.addWorkers(Host.of("w10", "10.0.0.10")), "+- {name: w10, address: 10.0.0.10}"),
                edit(HEAD + "workers:\n  - 10.0.0.21\n", c -> c.addWorkers("10.0.0.22"), "+  - 10.0.0.22"),
                edit(
                        HEAD + "workers:\n  - {name: w1, address: 10.0.0.21}\n",
                        c -> c.addWorkers(Host.of("w2", "10.0.0.22")),
                        "+  - {name: w2, address: 10.0.0.22}"));
    }

    @Test
    void overlay_overridesItsBase() throws IOException {
        var base = HOSTS + "dnsDomain: corp.local\naddons: {install: [{name: shop, chart: " + SHOP
                + ", version: 1.0.0, values: {a: 1, b: 2}}, {name: web, manifests: web.yaml}]}\n";
        Files.writeString(Files.createDirectory(folder.resolve("base")).resolve("base.yaml"), base);
        Files.writeString(folder.resolve("base/web.yaml"), MANIFEST);
        var text = "extends: base/base.yaml\n";
        var shop = Chart.of("shop", SHOP, "1.0.0").values(Map.of("a", 5));
        assertAll(
                edit(text, c -> c.kubernetes("1.36.4"), "+kubernetes: 1.36.4"),
                edit(text, c -> c.dnsDomain("cluster.local"), "+dnsDomain: null"),
                edit(text, c -> c.retire("w2"), "+leaving: [{name: w2, address: 10.0.0.22}]"),
                edit(text, c -> c.retire("w4"), "+leaving: [{name: w4, address: 10.0.0.24}]"),
                edit(text, c -> c.retire("10.0.0.31"), "+leaving: [10.0.0.31]"),
                edit(text, c -> c.takeOutForRepair("w2"), "+outForRepair: [w2]"),
                edit(
                        text + "leaving: [10.0.0.40]\n",
                        c -> c.forget("10.0.0.40"),
                        "-leaving: [10.0.0.40]\n+workers: [{name: \"w[1:4]\", address: \"10.0.0.[21:24]\"}]"),
                edit(
                        text,
                        c -> c.addWorkers("10.0.0.50"),
                        "+workers: [{name: \"w[1:4]\", address: \"10.0.0.[21:24]\"}, 10.0.0.40, 10.0.0.50]"),
                edit(
                        text,
                        c -> c.addToPool("gpu", "10.0.0.33"),
                        "+pools: [{name: gpu, hosts: [w4, \"10.0.0.[31:33]\"]}]"),
                edit(
                        text,
                        c -> c.addons(Addons.of(shop)),
                        "+addons:\n+  install: [{name: shop, values: {a: 5, b: null}}, {name: web, remove: true}]"));
        assertEquals(base, Files.readString(folder.resolve("base/base.yaml")));
    }

    @Test
    void ociAddress_staysInOneLine() throws IOException {
        var text = HEAD + "addons:\n  install:\n    - name: a\n      chart: " + SHOP + "\n      version: 1.0.0\n";
        Files.writeString(folder.resolve("base.yaml"), text);
        var old = "-      chart: " + SHOP + "\n";
        for (var address : List.of("oci://registry.example.org/b", "oci://mirror.example.org/shop")) {
            Consumer<Cluster.Builder> move = c -> c.addons(Addons.of(Chart.of("a", address, "1.0.0")));
            var entry = "install: [{name: a, chart: \"" + address + "\"}]";
            var own = "addons: {install: [{name: a, version: 2.0.0}]}";
            assertAll(
                    edit(text, move, old + "+      chart: " + address),
                    edit("extends: base.yaml\n", move, "+addons:\n+  " + entry),
                    edit(
                            "extends: base.yaml\n" + own + "\n",
                            move,
                            "-" + own + "\n+addons: {" + entry.replace("a, chart", "a, version: 1.0.0, chart") + "}"));
        }
        assertAll(edit(
                text,
                c -> c.addons(Addons.of(Chart.of("a", "https://example.org", "shop", "1.0.0"))),
                old + "+      chart: shop\n+      repository: https://example.org"));
    }

    @Test
    void overlay_removesTheLastAddonOrPoolByName() throws IOException {
        Files.writeString(
                folder.resolve("base.yaml"),
                HEAD + "pools: [{name: gpu, hosts: [10.0.0.31]}]\naddons: {install: [{name: shop, chart: " + SHOP
                        + ", version: 1.0.0}]}\n");
        var text = "extends: base.yaml\n";
        assertAll(
                edit(text, c -> c.addons(Addons.none()), "+addons:\n+  install: [{name: shop, remove: true}]"),
                edit(
                        text + "addons:\n  install:\n    - {name: shop, version: 2.0.0}\n",
                        c -> c.addons(Addons.none()),
                        "-    - {name: shop, version: 2.0.0}\n+    - {name: shop, remove: true}"),
                edit(text, c -> c.pools(List.of()), "+pools: [{name: gpu, remove: true}]"));
    }

    @Test
    void overlayThatReplacesAMaster_repeatsTheName() throws IOException {
        Files.writeString(
                folder.resolve("base.yaml"),
                HEAD.replace("10.0.0.11", "10.0.0.11, 10.0.0.12, 10.0.0.13") + "endpoint: nodeProxy\n");
        assertAll(edit(
                "extends: base.yaml\n",
                c -> c.replace("10.0.0.13", Host.of("10.0.0.14")),
                "+leaving: [10.0.0.13]\n+name: prod\n+masters: [10.0.0.11, 10.0.0.12, 10.0.0.14]"));
    }

    @Test
    void commentOfAHost_goesToNoOtherHost() {
        assertAll(
                edit(
                        HOSTS,
                        c -> c.retire("10.0.0.40").addWorkers("10.0.0.50"),
                        "-  - 10.0.0.40 # old\n+  - 10.0.0.50\n+leaving: [10.0.0.40]"),
                edit(
                        HOSTS + "outForRepair:\n  - w1 # disk\n",
                        c -> c.bringBack("w1").takeOutForRepair("w2"),
                        "-  - w1 # disk\n+  - w2"),
                edit(
                        HEAD + "workers:\n  # spare\n  - {name: a, address: 10.0.0.21} # Dell\n",
                        c -> c.workers(Host.of("a", "10.0.0.22")),
                        "-  - {name: a, address: 10.0.0.21} # Dell\n+  - {name: a, address: 10.0.0.22} # Dell"));
    }

    @Test
    void emptiedKeyWithAComment_stays() {
        assertAll(
                edit(
                        HEAD + "leaving: [10.0.0.21]  # none yet\n",
                        c -> c.forget("10.0.0.21"),
                        "-leaving: [10.0.0.21]  # none yet\n+leaving: []  # none yet"),
                edit(
                        HOSTS + "outForRepair:  # see runbook\n  - w1\n",
                        c -> c.bringBack("w1"),
                        "-outForRepair:  # see runbook\n-  - w1\n+outForRepair: []  # see runbook"));
    }

    @Test
    void commentLinesAboveTheLastEntry_stay() {
        var pool = HEAD + "pools:\n  - name: gpu\n    hosts:\n      # training\n      - 10.0.0.31\n";
        var shop = "addons:\n  install:\n    # ask first\n    - name: shop\n      # its own\n      chart: " + SHOP
                + "\n      version: 1.0.0\n";
        var motd = "system:\n  files:\n    /etc/motd:\n      text: |\n        # no comment\n";
        var dns = "dns:\n          # two racks\n          replicas: 3\n";
        assertAll(
                edit(
                        HEAD + "workers:\n  # storage\n  - 10.0.0.21\n",
                        c -> c.retire("10.0.0.21"),
                        "-workers:\n-  - 10.0.0.21\n+leaving: [10.0.0.21]\n+workers: []"),
                edit(
                        pool,
                        c -> c.retire("10.0.0.31"),
                        "-    hosts:\n-      - 10.0.0.31\n+    hosts: []\n+leaving: [10.0.0.31]"),
                becomes(
                        HOSTS + "outForRepair:\n  # with a ticket\n  - w1\n  # disk\n  - w2\n",
                        c -> c.bringBack("w1", "w2"),
                        HOSTS + "outForRepair: []\n  # with a ticket\n  # disk\n"),
                becomes(
                        HOSTS + "outForRepair: [\n  # with a ticket\n  w1\n]\n",
                        c -> c.bringBack("w1"),
                        HOSTS + "outForRepair: []\n  # with a ticket\n"),
                becomes(HEAD + shop, c -> c.addons(Addons.none()), HEAD + "# ask first\n"),
                becomes(HEAD + motd, c -> c.system(OperatingSystem.asFound()), HEAD),
                becomes(HEAD + motd + dns, c -> c.dns(_ -> Dns.defaults()), HEAD + motd + "# two racks\n"));
    }

    @Test
    void overlay_losesARetiredHostFromItsOwnLists() throws IOException {
        Files.writeString(folder.resolve("base.yaml"), HOSTS + "endpoint: nodeProxy\n");
        var text = "extends: base.yaml\n";
        var masters = text + "name: prod\nmasters:\n  - {name: \"m[1:3]\", address: \"10.0.0.[11:13]\"} # rack 7\n";
        assertAll(
                edit(text + "workers: [{name: w4, address: 10.0.0.24}, 10.0.0.25]\n", c -> c.retire("10.0.0.25"), """
                        -workers: [{name: w4, address: 10.0.0.24}, 10.0.0.25]
                        +workers: [{name: w4, address: 10.0.0.24}]
                        +leaving: [10.0.0.25]"""),
                edit(text + "pools: [{name: gpu, hosts: [w1, w2]}]\noutForRepair: [w2]\n", c -> c.retire("w2"), """
                        -pools: [{name: gpu, hosts: [w1, w2]}]
                        -outForRepair: [w2]
                        +pools: [{name: gpu, hosts: [w1]}]
                        +leaving: [{name: w2, address: 10.0.0.22}]"""),
                edit(masters, c -> c.replace("m1", Host.of("m9", "10.0.0.19")), """
                        -  - {name: "m[1:3]", address: "10.0.0.[11:13]"} # rack 7
                        +  - {name: m9, address: 10.0.0.19}
                        +  - {name: "m[2:3]", address: "10.0.0.[12:13]"} # rack 7
                        +leaving: [{name: m1, address: 10.0.0.11}]"""));
    }

    @Test
    void chartVersion_changesOneLine() throws IOException {
        Files.writeString(folder.resolve("values.yaml"), "replicas: 2\n");
        Files.writeString(folder.resolve("pw"), "hunter2-hunter2");
        var chart = "{name: shop, chart: " + SHOP
                + ", version: 1.0.0, namespace: web, values: values.yaml, secretValue: {pw: {file: pw}}}";
        var flannel = "{flannel: 10.244.0.0/16}";
        var rest = ", podSubnet: 10.244.0.0/16";
        for (var text : List.of(
                HEAD + "addons: {install: [" + chart + "]}\n",
                NAMED + "cloudProvider: {external: {controller: " + chart + "}}\n",
                HEAD.replace(flannel, "{chart: " + chart + rest + "}"),
                HEAD.replace(flannel, "{install: [" + chart + "]" + rest + "}"))) {
            assertAll(becomes(text, c -> c.chartVersion("shop", "2.5.0"), text.replace("1.0.0", "2.5.0")));
        }
        var cilium = HEAD.replace(flannel, "{cilium: 1.19.6" + rest + ", values: {debug: {enabled: true}}}");
        var calico = HEAD.replace(flannel, "{calico: 3.31.0" + rest + ", values: {goldmane: {enabled: false}}}");
        assertAll(
                becomes(cilium, c -> c.chartVersion("cilium", "1.20.0"), cilium.replace("1.19.6", "1.20.0")),
                becomes(calico, c -> c.chartVersion("calico", "3.32.1"), calico.replace("3.31.0", "3.32.1")),
                becomes(calico, c -> c.chartVersion("calico", "v3.32.1"), calico.replace("3.31.0", "3.32.1")));

        var cluster = Definition.parse(cilium);
        assertEquals(
                "the cluster has no chart \"shop\"; its charts are cilium",
                assertThrows(IllegalArgumentException.class, () -> cluster.with(c -> c.chartVersion("shop", "1.0.0")))
                        .getMessage());
        assertThrows(InvalidClusterException.class, () -> cluster.with(c -> c.chartVersion("cilium", "latest")));
        assertThrows(
                IllegalArgumentException.class, () -> Chart.of("shop", folder).version("1.0.0"));
    }

    @Test
    void pathOfAnError_worksInAFix() {
        var chart = "{name: shop, chart: " + SHOP + ", version: %s}";
        var flannel = "{flannel: 10.244.0.0/16}";
        var rest = ", podSubnet: 10.244.0.0/16}";
        for (var text : List.of(
                HEAD + "addons: {install: [{name: a, chart: " + SHOP + ", version: 1.0.0}, " + chart + "]}\n",
                NAMED + "cloudProvider: {external: {controller: " + chart + "}}\n",
                HEAD.replace(flannel, "{install: [" + chart + "]" + rest),
                HEAD.replace(flannel, "{chart: " + chart + rest),
                HEAD.replace(flannel, "{cilium: %s" + rest))) {
            var wrong = text.formatted("latest");
            var where = assertThrows(InvalidClusterException.class, () -> Definition.parse(wrong))
                    .diagnostics()
                    .getFirst()
                    .where();
            var set = fix("set", Map.of("path", where.replaceFirst(".*, ", ""), "value", "1.20.0"));
            assertEquals(text.formatted("1.20.0"), Definition.edit(wrong, set), where);
        }
        assertAll(follow(
                HOSTS,
                fix("remove", Map.of("path", "pools[0].hosts[1]")),
                "-    hosts: [w4, \"10.0.0.[31:32]\"]\n+    hosts: [w4, 10.0.0.32]"));
    }

    @Test
    void newKey_followsTheCommentsUnderThePreviousOne() {
        var workers = HEAD + "workers:\n  - 10.0.0.21\n  - 10.0.0.22\n  # - 10.0.0.29 (ordered)\n";
        var text = workers + "# the end\n";
        assertEquals(
                workers.replace("  - 10.0.0.21\n", "") + "leaving: [10.0.0.21]\n# the end\n",
                Definition.edit(text, Definition.parse(text).with(c -> c.retire("10.0.0.21"))));
    }

    @Test
    void layouts_stay() {
        Consumer<Cluster.Builder> grow = c -> c.addWorkers("10.0.0.50").dnsDomain("corp.local");
        var json = """
                {
                \t"name": "prod", "kubernetes": "1.36.4", "masters": ["10.0.0.11"],
                \t"workers": [
                \t\t"10.0.0.21"
                \t],
                \t"network": {"flannel": "10.244.0.0\\/16"}
                }""";
        var windows = "\ufeff# \ud83d\ude00\r\n" + HEAD.replace("\n", "\r\n") + "workers:\r\n-   10.0.0.21";
        assertEquals(
                json.replace("21\"", "21\",\n\t\t\"10.0.0.50\"")
                        .replace("16\"}", "16\"},\n\t\"dnsDomain\": \"corp.local\""),
                Definition.edit(json, Definition.parse(json).with(grow)));
        assertEquals(
                windows + "\r\n- 10.0.0.50\r\ndnsDomain: corp.local\r\n",
                Definition.edit(windows, Definition.parse(windows).with(grow)));
        assertEquals(windows, Definition.edit(windows, Definition.parse(windows)));
    }

    @Test
    void newPath_isRelativeToTheFile() throws IOException {
        var manifest = Files.writeString(folder.resolve("web.yaml"), MANIFEST);
        var file =
                Files.writeString(Files.createDirectory(folder.resolve("prod")).resolve("cluster.yaml"), HEAD);
        var wanted = Definition.read(file).with(c -> c.addons(Addons.of(Manifests.of("web", manifest))));
        assertEquals(
                HEAD + "addons:\n  install: [{name: web, manifests: ../web.yaml}]\n", Definition.edit(file, wanted));
    }

    @Test
    void newPath_staysAbsolute_ifTheFileIsInALinkedDirectory() throws IOException {
        var key = folder.resolve("id_ed25519");
        var link =
                Files.createSymbolicLink(folder.resolve("prod"), Files.createDirectories(folder.resolve("disk/prod")));
        var file = Files.writeString(link.resolve("cluster.yaml"), HEAD);
        var wanted = Definition.parse(HEAD + "ssh: {key: " + key + "}\n");
        assertEquals(wanted, Definition.read(Files.writeString(file, Definition.edit(file, wanted))));
        var other = Files.writeString(link.resolve("other.yaml"), HEAD + "ssh: {key: ../id_ed25519}\n");
        var edited = Definition.edit(file, Definition.read(other));
        assertTrue(
                edited.contains(folder.toRealPath().resolve("disk/id_ed25519").toString()), edited);
    }

    @Test
    void manifestOfAUrl_isNotDownloaded() {
        var text = HEAD + "addons: {install: [{name: web, manifests: \"https://example.invalid/web.yaml\"}]}\n";
        var wanted = DefinitionReader.confined()
                .text("prod", text)
                .networks("10.0.0.0/8")
                .manifests(_ -> MANIFEST)
                .read();
        assertEquals(text.replace("1.35.8", "1.36.4"), Definition.edit(text, wanted.with(c -> c.kubernetes("1.36.4"))));
    }

    @Test
    void secrets_stayReferences_andANewOneIsRefused() {
        Function<String, Secret> secrets = _ -> Secret.of("hunter2");
        var second = "  - {name: b, chart: " + SHOP + ", version: 1.0.0, secretValue: {pw: {secret: of-b}}}\n";
        var first = second.replace("name: b", "name: a").replace("of-b", "of-a");
        var text = HEAD + "addons:\n  install:\n" + first + second;
        var cluster = Definition.parse(text, secrets);
        var chart = (Chart) cluster.addons().all().get(1);
        assertEquals(
                text.replace(first, ""), Definition.edit(text, cluster.with(c -> c.addons(Addons.of(chart))), secrets));

        var changed = cluster.with(c -> c.addons(Addons.of(chart.secretValue("pw", Secret.of("swordfish")))));
        var refusal =
                refused("secretValue.pw is a new or changed secret", () -> Definition.edit(text, changed, secrets));
        assertFalse(refusal.contains("swordfish") || refusal.contains("hunter2"), refusal);
    }

    @Test
    void inlineManifestWithASecret_stays_andIsNeverWritten() {
        var manifest =
                "apiVersion: v1\nkind: Secret\nmetadata: {name: db, namespace: web}\nstringData: {pw: hunter2}\n";
        var text = HEAD + "addons:\n  install:\n  - name: db\n    manifests: |\n" + manifest.indent(6);
        var cluster = Definition.parse(text);
        var bumped = text.replace("1.35.8", "1.36.4");
        assertEquals(bumped, Definition.edit(text, cluster.with(c -> c.kubernetes("1.36.4"))));
        assertEquals(bumped, Definition.edit(text, fix("set", Map.of("path", "kubernetes", "value", "1.36.4"))));

        var changed = cluster.with(c -> c.addons(Addons.of(Manifests.of("db", manifest.replace("2", "3")))));
        assertFalse(refused("the data of a Secret", () -> Definition.edit(text, changed))
                .contains("hunter"));
        refused("the data of a Secret", () -> Definition.edit(HEAD, cluster));
    }

    @Test
    void changedContent_doesNotReplaceItsReference() throws IOException {
        var policy = "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None}]\n";
        var other = policy.replace("None", "Metadata");
        Files.writeString(folder.resolve("old.yaml"), policy);
        Files.writeString(folder.resolve("new.yaml"), other);
        var text = HEAD + """
                kubeadm: {auditPolicy: {file: old.yaml}}
                system: {files: {/etc/a: {file: old.yaml}}}
                """;
        var file = Files.writeString(folder.resolve("cluster.yaml"), text);
        var overlay = Files.writeString(folder.resolve("prod.yaml"), "extends: cluster.yaml\n");
        var wanted = Definition.read(file).with(c -> c.kubeadm(k -> k.auditPolicy(other)));
        refused("kubeadm.auditPolicy would replace its reference at line 6", () -> Definition.edit(file, wanted));
        refused("cluster.yaml, line 6", () -> Definition.edit(overlay, wanted));

        var copy = folder.resolve("copy.yaml");
        var renamed = text.replace("a: {file: old", "a: {file: new");
        assertEquals(renamed, Definition.edit(file, Definition.read(Files.writeString(copy, renamed))));
        var onHosts = Definition.read(file).with(c -> c.system(s -> s.file("/etc/a", ConfigFile.text("other\n"))));
        refused("at line 7", () -> Definition.edit(file, onHosts));
        var moved = text.replace("Policy: {file: old", "Policy: {file: new");
        assertEquals(moved, Definition.edit(file, Definition.read(Files.writeString(copy, moved))));
    }

    @Test
    void valuesOfAFile_areNotCopiedIntoTheDefinition() throws IOException {
        Files.writeString(folder.resolve("values.yaml"), "dsn: hunter2\n");
        var file = Files.writeString(
                folder.resolve("cluster.yaml"),
                HEAD + "addons: {install: [{name: a, chart: " + SHOP + ", version: 1.0.0, values: values.yaml}]}\n");
        var cluster = Definition.read(file);
        var chart = ((Chart) cluster.addons().all().getFirst()).values(Map.of("replicas", 2));
        refused(
                "line 6: the chart's values come from a file",
                () -> Definition.edit(file, cluster.with(c -> c.addons(Addons.of(chart)))));
    }

    @Test
    void sharedValues_areRefusedWithTheirLine_butOnlyOnTheEditedPath() {
        var text = HEAD + """
                pools:
                  - {name: a, hosts: [10.0.0.21], labels: &common {tier: web}}
                  - {name: b, hosts: [10.0.0.22], labels: *common}
                  - name: c
                    labels:
                      <<: *common
                      own: x
                """;
        var cluster = Definition.parse(text);
        Function<String, Executable> relabel = pool -> () ->
                Definition.edit(text, fix("set", Map.of("path", "pools." + pool + ".labels.tier", "value", "db")));
        refused("line 7: the value has a YAML anchor", relabel.apply("a"));
        refused("line 8: the value is a YAML alias", relabel.apply("b"));
        refused("line 11: the value comes from a YAML merge key", relabel.apply("c"));
        refused(
                "line 7: the value has a YAML anchor",
                () -> Definition.edit(
                        text, cluster.with(c -> c.pools(cluster.pools().subList(1, 3)))));
        assertEquals(
                text.replace("own: x", "own: z"),
                Definition.edit(text, fix("set", Map.of("path", "pools.c.labels.own", "value", "z"))));
    }

    @Test
    void fixes_makeEachKindOfEdit() {
        var flags = HEAD + "kubeadm:\n  ignorePreflight: [Mem] # small\n";
        var preflight = "-  ignorePreflight: [Mem] # small\n+  ignorePreflight: [Mem, NumCPU] # small";
        assertAll(
                follow(HEAD, fix("set", Map.of("path", "mastersRunPods", "value", "true")), "+mastersRunPods: true"),
                follow(
                        HEAD,
                        fix("set", Map.of("path", "system.sysctl.vm.swappiness", "value", "\"1\"")),
                        "+system:\n+  sysctl:\n+    vm.swappiness: \"1\""),
                follow(
                        HEAD + "endpoint: nodeProxy\n",
                        fix("set", Map.of("path", "endpoint.vip", "value", "10.0.0.10")),
                        "-endpoint: nodeProxy\n+endpoint:\n+  vip: 10.0.0.10"),
                follow(
                        HEAD + "dnsDomain: corp.local\n",
                        fix("remove", Map.of("path", "dnsDomain")),
                        "-dnsDomain: corp.local"),
                follow(
                        flags,
                        fix("add", Map.of("path", "kubeadm.ignorePreflight", "value", "[Mem, NumCPU]")),
                        preflight),
                follow(
                        flags,
                        fix("merge", Map.of("path", "", "value", "kubeadm: {ignorePreflight: [NumCPU]}")),
                        preflight),
                follow(HOSTS, fix("add-hosts", Map.of("path", "outForRepair"), "w2"), "+outForRepair: [w2]"),
                follow(
                        HOSTS + "outForRepair: [10.0.0.22]\n",
                        fix("remove-hosts", Map.of("path", "outForRepair"), "w2"),
                        "-outForRepair: [10.0.0.22]"),
                follow(HOSTS, fix("remove-hosts", Map.of("path", ""), "ip-10-0-0-40"), "-  - 10.0.0.40 # old"),
                follow(
                        HOSTS,
                        fix("move-hosts", Map.of("path", "leaving"), "ip-10-0-0-40"),
                        "-  - 10.0.0.40 # old\n+leaving: [10.0.0.40]"),
                follow(
                        HEAD + "endpoint: nodeProxy\nleaving: [10.0.0.12, {name: m3, address: 10.0.0.13}]\n",
                        fix("move-hosts", Map.of("path", "masters"), "ip-10-0-0-12", "m3"),
                        """
                        -masters: [10.0.0.11]
                        -leaving: [10.0.0.12, {name: m3, address: 10.0.0.13}]
                        +masters: [10.0.0.11, 10.0.0.12, {name: m3, address: 10.0.0.13}]"""),
                follow(
                        HOSTS,
                        fix("rename-host", Map.of("name", "old"), "ip-10-0-0-40"),
                        "-  - 10.0.0.40 # old\n+  - {name: old, address: 10.0.0.40} # old"));
    }

    @Test
    void fixThatCannotBeFollowed_saysWhy() {
        Map.of(
                        "no action of the kind edit", Fix.of("ask somebody", List.of()),
                        "set of kubernetes has no value", fix("set", Map.of("path", "kubernetes")),
                        "has no hosts", fix("move-hosts", Map.of("path", "leaving")),
                        "no host \"w9\"", fix("remove-hosts", Map.of("path", ""), "w9"),
                        "names \"[1]\"", fix("remove", Map.of("path", "pools[1].hosts")),
                        "no edit \"shuffle\"", fix("shuffle", Map.of("path", "")))
                .forEach((words, fix) -> {
                    var error = assertThrows(IllegalArgumentException.class, () -> Definition.edit(HOSTS, fix));
                    assertTrue(error.getMessage().contains(words), error.getMessage());
                });
        var invalid = fix("set", Map.of("path", "kubernetes", "value", "latest"));
        var message = refused("line 3", () -> Definition.edit(HEAD, invalid));
        assertTrue(message.contains("line numbers are those of the edited text"), message);
    }

    @Test
    void unreadableText_throwsAsParseDoes() {
        var wanted = Definition.parse(HEAD);
        for (var text : List.of("", HEAD + "wokers: []\n", HEAD + "workers: [\n")) {
            assertEquals(
                    assertThrows(InvalidClusterException.class, () -> Definition.parse(text))
                            .getMessage(),
                    assertThrows(InvalidClusterException.class, () -> Definition.edit(text, wanted))
                            .getMessage());
        }
    }

    @Test
    void tenTimesTheHosts_costAtMostTwelveTimesAsMuch() {
        cost(100); // loads the classes
        long few = cost(100);
        long many = cost(1000);
        System.out.println("bytes allocated by an edit of 100 hosts: " + few + ", of 1,000: " + many);
        assertTrue(many <= 12 * few, many + " bytes against " + few);
    }

    private static long cost(int hosts) {
        var text = HEAD.replace("10.244.0.0/16", "10.128.0.0/12") + "workers:\n"
                + IntStream.range(0, hosts)
                        .mapToObj(
                                i -> "  - {name: w%d, address: 10.1.%d.%d} # rack\n".formatted(i, i / 200, i % 200 + 1))
                        .collect(Collectors.joining());
        var wanted = Definition.parse(text)
                .with(c -> c.kubernetes("1.36.4").retire("w50").addWorkers("10.2.0.1"));
        long before = Allocated.bytes();
        var edited = Definition.edit(text, wanted);
        long cost = Allocated.bytes() - before;
        assertEquals(wanted, Definition.parse(edited));
        return cost;
    }

    private Executable edit(String text, Consumer<Cluster.Builder> change, String diff) {
        return () -> {
            var file = Files.writeString(folder.resolve("cluster.yaml"), text);
            var wanted = Definition.read(file).with(change);
            var edited = Definition.edit(file, wanted);
            assertEquals(diff, diff(text, edited));
            assertEquals(wanted, Definition.read(Files.writeString(file, edited)));
        };
    }

    private Executable becomes(String text, Consumer<Cluster.Builder> change, String edited) {
        return () -> {
            var file = Files.writeString(folder.resolve("cluster.yaml"), text);
            assertEquals(edited, Definition.edit(file, Definition.read(file).with(change)));
        };
    }

    private static Executable follow(String text, Fix fix, String diff) {
        return () -> assertEquals(diff, diff(text, Definition.edit(text, fix)));
    }

    /** The lines that went, then those that came. */
    private static String diff(String before, String after) {
        var lines = new ArrayList<String>();
        before.lines().filter(line -> after.lines().noneMatch(line::equals)).forEach(line -> lines.add("-" + line));
        after.lines().filter(line -> before.lines().noneMatch(line::equals)).forEach(line -> lines.add("+" + line));
        return String.join("\n", lines);
    }

    private static Fix fix(String id, Map<String, String> arguments, String... hosts) {
        var apply = Fix.Action.of(Fix.Action.CALL, "apply", List.of(), Map.of());
        return Fix.of(id, List.of(Fix.Action.of(Fix.Action.EDIT, id, List.of(hosts), arguments), apply));
    }

    private static String refused(String words, Executable edit) {
        var error = assertThrows(KhaException.class, edit);
        assertEquals(ErrorCode.UNSUPPORTED, error.code());
        assertTrue(error.getMessage().contains(words), error.getMessage());
        return error.getMessage();
    }
}
