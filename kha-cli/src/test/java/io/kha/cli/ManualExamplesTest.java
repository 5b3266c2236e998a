package io.kha.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.KhaException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Every command and all YAML of the manual is parsed. docs/contributing/manual.md has the conventions. */
class ManualExamplesTest {
    private static final Path ROOT = Path.of("..");
    private static final List<String> PAGES_OUTSIDE_DOCS = List.of(
            "README.md",
            "CHANGELOG.md",
            "kha-examples/README.md",
            "kha-examples/service/README.md",
            "kha-examples/src/main/java/io/kha/examples/temporal/README.md",
            "kha-tests/tested.md",
            "kha-tests/tested-failures.md");

    private static ShellExamples shell;
    private static YamlExamples yaml;

    @BeforeAll
    static void prepare(@TempDir Path folder) throws IOException {
        shell = new ShellExamples();
        yaml = new YamlExamples(folder);
    }

    @Test
    void examples_areValid() throws IOException {
        var pages = new ArrayList<Path>();
        PAGES_OUTSIDE_DOCS.forEach(page -> pages.add(ROOT.resolve(page)));
        try (var files = Files.walk(ROOT.resolve("docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
        }
        var all = new ArrayList<String>();
        for (var page : pages) {
            problems(Files.readString(page)).forEach(problem -> all.add(ROOT.relativize(page) + ":" + problem));
        }
        assertTrue(all.isEmpty(), () -> "\n" + String.join("\n", all) + "\n");
    }

    @Test
    void mistakes_areFoundWithTheirLines() {
        assertAll(Stream.of(
                        "\nRun `kha aply`.",
                        "\n`kha aply --help`",
                        "\n`kha plan --dif --out`",
                        "\n`kha history --revision seven`",
                        "\n`wokers: []`",
                        "\n`{nme: shop, remove: true}`",
                        "\n`ssh: {usr: ops}`",
                        "\n`ssh: {user: ops`",
                        "\n`endpoint: nodeproxy`",
                        "\n`kubeadm.wait: true`",
                        "\n`bin/nothing`",
                        "\n`bin/proof life nothing`",
                        "\n    kha plan --out",
                        "\n    curl 'open",
                        "\n    cat x | A=b kha restore - \\\n      --nothing",
                        "\n    workers: [10.0.0.21]",
                        "```console\n$ kha plan --nothing\n```",
                        "```sh\nx=$(kha nothing)\n```",
                        "```sh\nif true\n```",
                        "```\nwokers: [10.0.0.21]\n```",
                        "```text\nkind: Job\n```",
                        "```yml\nname: prod\n```",
                        "```yaml\nwokers: [10.0.0.21]\n```",
                        "```yaml\noutForRepair: [nobody]\n```",
                        "```yaml\n- {name: web}\n```",
                        "```yaml\nkind: Job\n```",
                        "```yaml other\na: [\n```",
                        "```yaml other\n- run: kha aply\n```")
                .map(page -> () -> assertLinesMatch(List.of("(?s)3: .*"), problems("Text\n" + page + "\n"), page)));
    }

    @Test
    void placeholdersAndOutput_areNoMistakes() throws IOException {
        assertEquals(List.of(), problems("""
                `kha history --revision N`, `kha plan --out`, `kha apply [--yes] ..`, `bin/proof PART..`

                    $ kha backup prod-$(date -u +%F).backup 2>&1 >log # at night
                    kha has (nothing to say
                """));
    }

    private static List<String> problems(String page) {
        var problems = new ArrayList<String>();
        BiConsumer<Integer, String> report = (line, what) -> problems.add(line + ": " + what);
        for (var example : Example.in(page)) {
            try {
                check(example, report);
            } catch (IOException | JacksonException | KhaException e) {
                report.accept(example.line(), e.getMessage());
            }
        }
        return problems;
    }

    private static void check(Example example, BiConsumer<Integer, String> report) throws IOException {
        switch (example.mark()) {
            case Example.INLINE -> {
                shell.check(example, report);
                yaml.readSpan(example.text());
            }
            case "yaml" -> yaml.read(example.text());
            case "yaml other" -> {
                YamlExamples.documents(example.text());
                shell.check(example, report);
            }
            case "json" -> new ObjectMapper().readTree(example.text());
            case "", "sh", "console", "text" -> {
                if (yaml.looksLikeYaml(example)) {
                    report.accept(example.line(), "this is YAML: mark the block as ```yaml");
                } else if (!example.mark().equals("text")) {
                    shell.check(example, report);
                }
            }
            case "java", "diff", "xml", "ini", "toml", "hcl" -> {} // ReadmeTest has Java, and the tutorial's diffs
            default ->
                report.accept(example.line(), "unknown mark " + example.mark() + ": see docs/contributing/manual.md");
        }
    }
}
