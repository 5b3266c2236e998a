package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** What programs get from a repository. The build of their own finds kha's modules in kha-bom, which has no parent to take anything from. */
class PublishedTest {

    @Test
    void bom_hasEveryPublishedModule_inItsOwnVersion() throws Exception {
        var published = new TreeMap<String, String>();
        for (var module : texts(pom("."), "/project/modules/module")) {
            if (!module.equals("kha-bom")
                    && !texts(pom(module), "//maven.deploy.skip").equals(List.of("true"))) {
                published.put(module, "${project.version}");
            }
        }
        for (var jar : List.of("bcprov", "bcpkix", "bcutil")) {
            published.put(
                    jar + "-jdk18on", texts(pom("."), "//bouncycastle.version").getFirst());
        }
        published.put(
                "jackson-annotations",
                texts(pom("."), "//jackson.annotations.version").getFirst());
        var bom = pom("kha-bom");
        var names = texts(bom, "//dependency/artifactId");
        var versions = texts(bom, "//dependency/version");
        assertEquals(
                published,
                IntStream.range(0, names.size()).boxed().collect(Collectors.toMap(names::get, versions::get)));
    }

    @Test
    void bom_saysOfItselfWhatTheParentSays() throws Exception {
        for (var what : List.of("groupId", "version", "url", "licenses", "developers", "scm")) {
            assertEquals(texts(pom("."), "/project/" + what), texts(pom("kha-bom"), "/project/" + what), what);
        }
    }

    private static Document pom(String module) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Path.of("..", module, "pom.xml").toFile());
    }

    private static List<String> texts(Document pom, String path) throws Exception {
        var found = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> found.item(i).getTextContent().strip().replaceAll("\\s+", " "))
                .toList();
    }
}
