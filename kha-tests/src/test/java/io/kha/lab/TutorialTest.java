package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Does what docs/tutorial.md says, on three masters and two workers. Only addresses and versions are replaced, and the definition gets
 * {@linkplain LabSite#lines the lab's three lines}. The upgrade goes to {@code KHA_LAB_UPGRADES}.
 */
@Tag("proof")
@Tag("kept")
class TutorialTest {
    private final Lab lab = Lab.ofThisProcess();

    @Test
    void runsAsItIsWritten(@TempDir Path home) throws IOException, InterruptedException {
        var user = new Newcomer(home, lab.get("LAB_VERSION"), lab.get("KHA_LAB_UPGRADES"));
        var labsLines = user.site.lines();
        var exports = new StringBuilder();
        var notPrinted = new ArrayList<String>();
        for (var action : Tutorial.actions(inTheLab(Tutorial.page()))) {
            if (action instanceof Tutorial.Write write) {
                user.write(write.file(), write.text() + (write.file().equals(Tutorial.DEFINITION) ? labsLines : ""));
            } else if (action instanceof Tutorial.Type type) {
                var printed = user.types(exports + type.command());
                // A terminal would also show the answer.
                notPrinted.addAll(type.missingIn(printed.replace("to go on: ", "to go on: yes\n")));
                if (type.command().startsWith("export ")) {
                    exports.append(type.command()).append("; ");
                }
            }
        }
        user.hasCluster(lab.get("KHA_LAB_UPGRADES"));
        user.site.usedRegistry();
        assertEquals(List.of(), notPrinted, "the page shows these lines");
    }

    private String inTheLab(String page) {
        var versions = Pattern.compile("kubernetes: (\\S+)")
                .matcher(page)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        assertEquals(2, versions.size(), versions::toString);
        var text = page.replace(versions.get(0), lab.get("LAB_VERSION"))
                .replace(versions.get(1), lab.get("KHA_LAB_UPGRADES"));
        var written = List.of("10.0.0.10", "10.0.0.11", "10.0.0.12", "10.0.0.13", "10.0.0.21", "10.0.0.22");
        var real = String.join(" ", lab.get("LAB_VIP"), lab.get("LAB_MASTERS"), lab.get("LAB_WORKERS"))
                .split(" ");
        assertEquals(written.size(), real.length, "the tutorial needs three masters and two workers");
        for (int i = 0; i < real.length; i++) {
            text = text.replace(written.get(i), real[i])
                    .replace(written.get(i).replace('.', '-'), real[i].replace('.', '-'));
        }
        return text;
    }
}
