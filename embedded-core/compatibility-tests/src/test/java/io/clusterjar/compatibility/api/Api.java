package io.clusterjar.compatibility.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The API of one module. In a signature file, each section is an unindented line followed by its indented members. The
 * first section is the module itself, and the others are its types.
 */
record Api(List<Section> sections) {
    record Section(Declaration header, List<Declaration> members) {}

    static Api parse(String text) {
        List<Section> sections = new ArrayList<>();
        for (String line : text.lines().toList()) {
            if (line.startsWith(" ")) {
                sections.get(sections.size() - 1).members().add(Declaration.parse(line));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                sections.add(new Section(Declaration.parse(line), new ArrayList<>()));
            }
        }
        return new Api(sections);
    }

    String moduleName() {
        return sections.get(0).header().signature().substring("module ".length());
    }

    /** Returns one message for each change from this API to {@code current} that can break a user's program. */
    List<String> incompatibilities(Api current) {
        Map<String, Section> currentSections =
                index(current.sections, section -> section.header().signature());
        List<String> problems = new ArrayList<>();
        for (Section released : sections) {
            Section section = currentSections.get(released.header().signature());
            if (section == null) {
                problems.add("removed or changed: " + released.header());
            } else {
                compare(released, section)
                        .forEach(problem -> problems.add(released.header().signature() + ": " + problem));
            }
        }
        return problems;
    }

    private static List<String> compare(Section released, Section current) {
        List<String> problems = new ArrayList<>();
        boolean extensible = released.header().is("extensible");
        compare(released.header(), current.header(), true).ifPresent(problems::add);
        Map<String, Declaration> added = index(current.members(), Declaration::signature);
        for (Declaration member : released.members()) {
            Declaration successor = added.remove(member.signature());
            if (successor == null) {
                problems.add("removed or changed: " + member);
            } else {
                compare(member, successor, extensible).ifPresent(problems::add);
            }
        }
        if (extensible) {
            current.members().stream()
                    .filter(member -> member.is("abstract") && added.containsKey(member.signature()))
                    .forEach(member -> problems.add("added without a default: " + member));
        }
        return problems;
    }

    private static Optional<String> compare(Declaration released, Declaration current, boolean overridable) {
        boolean restrictsSubclasses = gained(released, current, "abstract") || gained(released, current, "final");
        boolean breaks = gained(current, released, "public")
                || gained(current, released, "extensible")
                || released.is("static") != current.is("static")
                || (restrictsSubclasses && (overridable || released.signature().startsWith("field ")))
                || (!released.value().isEmpty() && !released.value().equals(current.value()));
        return breaks ? Optional.of("was " + released + ", is " + current) : Optional.empty();
    }

    private static boolean gained(Declaration before, Declaration after, String modifier) {
        return !before.is(modifier) && after.is(modifier);
    }

    private static <T> Map<String, T> index(List<T> values, Function<T, String> key) {
        return values.stream().collect(Collectors.toMap(key, value -> value, (first, second) -> first));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Section section : sections) {
            text.append('\n').append(section.header()).append('\n');
            section.members().forEach(member -> text.append("  ").append(member).append('\n'));
        }
        return text.toString();
    }
}
