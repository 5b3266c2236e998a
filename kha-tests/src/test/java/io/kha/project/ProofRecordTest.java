package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Needs;
import io.kha.lab.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/proof} in a repository of its own, with parts that only note that they ran. */
@Tag("slow")
class ProofRecordTest {
    private static final String SUPPORT = "kha-tests/tested.md";
    private static final String RECORD = "kha-tests/proof/passed.tsv";
    private static final String PARTS = """
            release_check=(one two)
            ran() { echo "$1" >>"$root/target/ran"; [ ! -e "$root/target/$1-fails" ]; }
            each_part() {
              "$1" one 1 first ran one
              "$1" two 1 second ran two
              "$1" long 40 third ran long
              "$1" by-hand 1 fourth unproven 'a file is missing'
            }
            """;
    private static final String PAGE = """
            The release check has not passed yet.

            | operation | a | b | c | d | since | shown by |
            |---|---|---|---|---|---|---|
            | build | simulated | refused | real (one master) | real | 1.15 * | `SomeTest`, `one`, `long` |
            """;

    @TempDir
    Path clone;

    @BeforeEach
    void makeAClone() {
        Needs.program("git");
        var files = "bin/{proof,lib.sh,reports.sh} kha-tests/proof " + SUPPORT;
        sh("cd \"$1/..\" && cp --parents -r " + files + " \"$0\"").orFail("cp");
    }

    private void withOwnParts() throws IOException {
        Files.writeString(clone.resolve("kha-tests/proof/parts.sh"), PARTS);
        Files.writeString(clone.resolve(SUPPORT), PAGE);
        sh("sed -i '2,$d' " + RECORD + "; mkdir target; echo target >.gitignore; git init -q")
                .orFail("git");
        commit("code");
    }

    private void commit(String file) {
        sh("echo x >>" + file
                        + "; git add -A; git -c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -qm x")
                .orFail("git");
    }

    private Command sh(String line) {
        return Command.run(List.of(
                "bash",
                "-c",
                "cd \"$0\" && " + line,
                clone.toString(),
                Path.of("").toAbsolutePath().toString()));
    }

    /** The parts that ran. */
    private String proof(int exit, String arguments) throws IOException {
        var said = sh(": >target/ran; bin/proof " + arguments);
        assertEquals(exit, said.exit(), said.out());
        return read("target/ran").strip().replace('\n', ' ');
    }

    private String read(String file) throws IOException {
        return Files.readString(clone.resolve(file));
    }

    @Test
    void theReleaseCheckResumes_untilTheCodeChanges() throws IOException {
        withOwnParts();
        sh("touch target/two-fails");
        assertEquals("one two", proof(1, "release-check"));
        assertTrue(read(SUPPORT).startsWith("The release check has not passed yet."));

        sh("rm target/two-fails");
        commit("README.md");
        assertEquals("two", proof(0, "release-check"));
        var head = sh("git rev-parse --short=9 HEAD").out().strip();
        assertTrue(
                read(SUPPORT).matches("(?s)The release check last passed on [\\d-]{10}, with commit " + head + ", .*"));
        assertEquals("", proof(0, "release-check"));

        commit("code");
        assertEquals("one two", proof(0, "release-check"));
    }

    @Test
    void aFailureOfTheSameCodeRevokesItsPass() throws IOException {
        withOwnParts();
        assertEquals("one two", proof(0, "release-check"));
        sh("touch target/one-fails");
        assertEquals("one", proof(1, "one"));
        assertEquals(PAGE, read(SUPPORT));
        assertEquals("one", proof(1, "release-check"));
    }

    @Test
    void onlyCellsOfTheReleaseCheckAreMarked() throws IOException {
        withOwnParts();
        assertEquals("long one", proof(0, "long one"));
        assertEquals(PAGE.replace("real (one", "**real** (one"), read(SUPPORT));
    }

    @Test
    void codeThatIsNotCommittedIsNotRecorded() throws IOException {
        withOwnParts();
        sh("KHA_LAB_KEEP=yes bin/proof one").orFail("bin/proof");
        sh("touch New.java");
        assertEquals("one", proof(0, "one"));
        assertFalse(read(RECORD).contains("\none\t"));
        assertEquals("", proof(1, "release-check"));
    }

    @Test
    void theStalestPartsThatFitRunFirst() throws IOException {
        withOwnParts();
        assertEquals("one", proof(0, "one"));
        assertEquals("two one", proof(0, "--stalest 5"));
        sh("sed -i '/^two/s/\\t2[0-9]\\{3\\}-/\\t2001-/' " + RECORD);
        assertEquals("long two one", proof(0, "--stalest 60"));
        assertEquals("", proof(1, "--stalest soon"));
        assertEquals("", proof(1, "by-hand"));
    }

    @Test
    void aPartThatIsNamedTwiceRunsOnce() throws IOException {
        withOwnParts();
        assertEquals("two", proof(0, "two two"));
    }

    @Test
    void theManualHasTheMarksOfTheRecord() throws IOException {
        var page = read(SUPPORT);
        sh("bin/proof --mark").orFail("bin/proof");
        assertEquals(read(SUPPORT), page, "run bin/proof --mark");
    }
}
