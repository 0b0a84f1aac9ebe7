package io.clusterjar.internal.report;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.findings.Duplicate;
import io.clusterjar.internal.findings.ErrorGroup;
import io.clusterjar.internal.findings.Findings;
import io.clusterjar.internal.findings.LateWrite;
import io.clusterjar.internal.findings.Loss;
import io.clusterjar.internal.findings.NamedKeys;
import io.clusterjar.internal.report.Section.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the report sections of lost writes, commands that were executed repeatedly or late, and error replies. */
public final class FindingSections {
    private FindingSections() {}

    /**
     * Returns a section for each kind of finding that occurred.
     *
     * @param message the message of the failure; lost writes of the keys that it names are shown first
     */
    public static List<Section> of(Deployment deployment, String message) {
        return Findings.of(deployment).map(found -> sections(found, message)).orElse(List.of());
    }

    private static List<Section> sections(Findings findings, String message) {
        List<Section> sections = new ArrayList<>();
        if (!findings.lostWrites().isEmpty()) {
            String heading = Loss.heading(findings.lostWrites().size()).replaceFirst(":$", "");
            NamedKeys named = new NamedKeys(message, findings.lostWrites());
            List<Item> items = findings.lostWrites().stream()
                    .map(loss -> item(loss, named))
                    .toList();
            sections.add(new Section(heading, heading, items));
        }
        if (!findings.complete()) {
            String note = Findings.INCOMPLETE + " Commands that were executed twice can be missing too.";
            sections.add(new Section(note, "the findings are incomplete", List.of()));
        } else if (findings.hasEvictedWrites()) {
            String note = "The recording has overflowed. Commands that were executed twice can be missing.";
            sections.add(new Section(note, "the findings are incomplete", List.of()));
        }
        addDuplicates(sections, findings, false);
        addDuplicates(sections, findings, true);
        addLateWrites(sections, findings, true);
        addLateWrites(sections, findings, false);
        long errors = findings.errors().stream().mapToLong(ErrorGroup::count).sum();
        if (errors > 0) {
            String heading = errors + (errors == 1 ? " error reply" : " error replies");
            sections.add(Section.of(heading, heading, texts(findings.errors())));
        }
        return sections;
    }

    private static void addDuplicates(List<Section> sections, Findings findings, boolean twice) {
        List<Duplicate> duplicates = findings.duplicates().stream()
                .filter(duplicate -> (duplicate.executions() == 2) == twice)
                .toList();
        if (!duplicates.isEmpty()) {
            var counts = duplicates.stream().mapToInt(Duplicate::executions).summaryStatistics();
            String times =
                    counts.getMin() + (counts.getMax() > counts.getMin() ? " to " + counts.getMax() : "") + " times";
            String heading = commandsWere(duplicates.size()) + " executed " + (twice ? "twice" : times);
            sections.add(Section.of(heading, heading, texts(duplicates)));
        }
    }

    private static void addLateWrites(List<Section> sections, Findings findings, boolean certain) {
        List<LateWrite> writes = findings.lateWrites().stream()
                .filter(write -> write.certain() == certain)
                .toList();
        if (!writes.isEmpty()) {
            String heading =
                    commandsWere(writes.size()) + (certain ? "" : " possibly") + " executed after the client gave up";
            sections.add(Section.of(heading, heading, texts(writes)));
        }
    }

    private static String commandsWere(int count) {
        return count + (count == 1 ? " command was" : " commands were");
    }

    /** Ranks by the length of the named key, because a message that names {@code cart:42} also names {@code cart}. */
    private static Item item(Loss loss, NamedKeys named) {
        Optional<String> key = named.of(loss);
        String text = key.map(loss::describe).orElseGet(loss::toString);
        return new Item(text.lines().toList(), key.map(String::length).orElse(0));
    }

    private static List<String> texts(List<?> findings) {
        return findings.stream().map(String::valueOf).toList();
    }
}
