package io.clusterjar.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Text from the pages for users, in which tests find the names that must exist in the product. */
public record Manual(String text) {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```(.*?)^ *```$");

    /** Reads README, the manual and the samples' pages. It omits the upgrade page, which describes older releases. */
    public static Manual read() {
        StringBuilder text = new StringBuilder(page("README.md").text);
        try (Stream<Path> docs = Files.walk(Repository.ROOT.resolve("docs"));
                Stream<Path> samples = Files.walk(Repository.ROOT.resolve("samples"), 2)) {
            Stream.concat(docs, samples)
                    .filter(file -> file.toString().endsWith(".md") && !file.endsWith("upgrading.md"))
                    .sorted()
                    .forEach(file -> text.append(page(file.toString()).text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Manual(text.toString());
    }

    /** Reads one page, given by its path in the checkout. */
    public static Manual page(String path) {
        try {
            return new Manual(Files.readString(Repository.ROOT.resolve(path)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the text between a heading and the next heading of any level. */
    public Manual section(String heading) {
        return new Manual(find("(?ms)^#+ " + Pattern.quote(heading) + "$(.*?)(?:^#+ |\\z)")
                .get(0));
    }

    /** Returns the code blocks. */
    public Manual codeBlocks() {
        return new Manual(String.join("\n", find(CODE_BLOCK.pattern())));
    }

    /** Returns the inline code outside of code blocks, one span per line and without the backticks. */
    public Manual inlineCode() {
        Manual prose = new Manual(CODE_BLOCK.matcher(text).replaceAll("").replace('\n', ' '));
        return new Manual(String.join("\n", prose.find("`([^`]+)`")));
    }

    /** Returns the first group of each match once. Fails if there is none, so that a check cannot pass vacuously. */
    public List<String> find(String regex) {
        List<String> found = Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
        assertThat(found).as("matches of %s in the manual", regex).isNotEmpty();
        return found;
    }
}
