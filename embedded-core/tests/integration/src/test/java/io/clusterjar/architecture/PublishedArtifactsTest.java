package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Checks the BOM and the manual's tables of artifacts and versions against the POMs of the published artifacts. */
class PublishedArtifactsTest {
    private static final Path ROOT = Repository.ROOT;

    /** A minimal POM reader. */
    private record Pom(Element project) {
        static Pom of(String module) {
            try {
                return new Pom(DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(ROOT.resolve(module).resolve("pom.xml").toFile())
                        .getDocumentElement());
            } catch (Exception e) {
                throw new AssertionError(module, e);
            }
        }

        private static List<Element> children(Element parent, String name) {
            List<Element> found = new ArrayList<>();
            for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
                if (node instanceof Element element && element.getTagName().equals(name)) {
                    found.add(element);
                }
            }
            return found;
        }

        private static String text(Element parent, String name) {
            return children(parent, name).stream()
                    .map(Element::getTextContent)
                    .findFirst()
                    .orElse("");
        }

        String text(String name) {
            return text(project, name);
        }

        String property(String name) {
            return text(children(project, "properties").get(0), name);
        }

        private static List<Element> dependencies(Element parent) {
            return children(parent, "dependencies").stream()
                    .flatMap(all -> children(all, "dependency").stream())
                    .toList();
        }

        /** Returns the patterns of the dependencies that the Shade plugin moves into the jar. */
        private List<String> contained() {
            NodeList sets = project.getElementsByTagName("artifactSet");
            return IntStream.range(0, sets.getLength())
                    .mapToObj(index -> children((Element) sets.item(index), "includes"))
                    .flatMap(List::stream)
                    .flatMap(includes -> children(includes, "include").stream())
                    .map(Element::getTextContent)
                    .toList();
        }

        /** Returns the dependencies that users inherit. */
        List<String> inheritedDependencies() {
            return dependencies(project).stream()
                    .filter(it -> List.of("", "compile", "runtime").contains(text(it, "scope"))
                            && !text(it, "optional").equals("true")
                            && !contained().contains(text(it, "groupId") + ":*"))
                    .map(it -> text(it, "artifactId"))
                    .toList();
        }

        List<String> managed() {
            return dependencies(children(project, "dependencyManagement").get(0)).stream()
                    .map(it -> text(it, "artifactId") + ":" + text(it, "version"))
                    .toList();
        }

        /** Returns the modules, including those of profiles. */
        List<String> modules() {
            NodeList modules = project.getElementsByTagName("module");
            return IntStream.range(0, modules.getLength())
                    .mapToObj(index -> modules.item(index).getTextContent())
                    .toList();
        }
    }

    private static Map<String, Pom> published() {
        Map<String, Pom> poms = new TreeMap<>();
        addPublished(".", poms);
        assertThat(poms).containsKeys("clusterjar-core", "clusterjar-engine", "clusterjar-junit5");
        return poms;
    }

    private static void addPublished(String module, Map<String, Pom> poms) {
        Pom pom = Pom.of(module);
        if (pom.text("packaging").equals("pom")) {
            pom.modules().forEach(child -> addPublished(module + "/" + child, poms));
        } else if (!module.startsWith("./samples/")
                && !pom.property("maven.deploy.skip").equals("true")) {
            poms.put(pom.text("artifactId"), pom);
        }
    }

    private static String page(String name) throws IOException {
        return Files.readString(ROOT.resolve("docs/reference/" + name));
    }

    @Test
    void shouldNameAllArtifactsInTheBillOfMaterials() {
        Pom bom = Pom.of("embedded-core/build/bom");

        assertThat(bom.text("version")).isEqualTo(Pom.of("").text("version"));
        assertThat(bom.managed())
                .containsExactlyInAnyOrderElementsOf(published().keySet().stream()
                        .map(artifact -> artifact + ":${project.version}")
                        .toList());
    }

    @Test
    void shouldDocumentTheDependenciesOfEachArtifact() throws IOException {
        String page = page("artifacts.md");

        published()
                .forEach((artifact, pom) -> assertThat(page)
                        .contains("| `" + artifact + "` | `" + pom.property("module.name") + "` | `"
                                + String.join("`, `", pom.inheritedDependencies()) + "` |"));
    }

    @Test
    void shouldDocumentTheTestedVersions() throws IOException {
        Pom parent = Pom.of("");
        Pom junit5 = Pom.of("embedded-junit5");
        Pom spring = Pom.of("embedded-spring");
        Pom oldest = Pom.of("embedded-junit5/src/test/frameworks/library-versions");

        assertThat(page("supported-versions.md"))
                .contains(
                        "| JUnit " + parent.property("junit.version") + " | Jedis " + parent.property("jedis.version")
                                + ", Lettuce " + parent.property("lettuce.version") + ", Redisson "
                                + parent.property("redisson.version") + " |",
                        "| JUnit " + oldest.property("jupiter.version") + " | Jedis " + oldest.property("jedis.version")
                                + ", Lettuce " + oldest.property("lettuce.version") + ", Redisson "
                                + oldest.property("redisson.version") + " |",
                        "Jedis " + junit5.property("jedis.older.version") + ", Lettuce "
                                + junit5.property("lettuce.older.version") + " |",
                        "| Spring Boot " + parent.property("spring-boot.version") + ", JUnit "
                                + parent.property("junit.version") + " | Lettuce "
                                + spring.property("boot.lettuce.version") + ", Jedis "
                                + parent.property("jedis.version") + " |",
                        "| Spring Boot " + spring.property("spring-boot.older.version") + ", JUnit "
                                + parent.property("junit.version") + " |");
    }
}
