package io.clusterjar.samples.bench;

import java.io.IOException;
import java.util.List;

/** The cost of building and changing a search index: the delay of other clients, and the heap. */
final class IndexingSection {
    private static final double BYTES_PER_MB = 1e6;

    private final ChildJvms jvms;
    private final int documents;

    IndexingSection(ChildJvms jvms, BenchmarkOptions.Sizes sizes) {
        this.jvms = jvms;
        documents = SearchScenario.documents(sizes.keys());
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Search indexes");
        report.method("""
                One node has %s hashes of %d words. One client changes the index and then sends a query, which waits for
                the change. Another client sends `PING` meanwhile; its waits include garbage collection. The synonym and
                the new field each affect one document in %d.
                """.formatted(
                Report.count(documents), IndexingScenario.WORDS_PER_DOCUMENT, IndexingScenario.AFFECTED_ONE_IN));
        ChildJvms.Outcome outcome = jvms.runWithAllLibraries(List.of(), IndexingScenario.class, documents);
        report.table(List.of(
                List.of("Command", "Longest wait of another client", "Until the query replies"),
                change(outcome, "`FT.CREATE`", "create"),
                change(outcome, "`FT.SYNUPDATE`", "synonyms"),
                change(outcome, "`FT.ALTER`", "alter")));
        String vectors = Report.count(documents) + " vectors of " + IndexingScenario.DIMENSIONS + " dimensions in ";
        report.table(List.of(
                List.of("Heap of", "Size"),
                List.of("The text index, for each word", Report.format("%.1f bytes", outcome.figure("word"))),
                List.of(vectors + "hashes, without an index", megabytes(outcome, "hash-data")),
                List.of(vectors + "hashes, with their index", megabytes(outcome, "hash")),
                List.of(vectors + "JSON, without an index", megabytes(outcome, "json-data")),
                List.of(vectors + "JSON, with their index", megabytes(outcome, "json")),
                List.of("The text index and an open cursor, after `FLUSHALL`", megabytes(outcome, "cursor"))));
    }

    private static List<String> change(ChildJvms.Outcome outcome, String title, String name) {
        return List.of(
                title,
                Report.time(outcome.figure(name + IndexingScenario.LONGEST_WAIT)),
                Report.time(outcome.figure(name + IndexingScenario.DURATION)));
    }

    private static String megabytes(ChildJvms.Outcome outcome, String name) {
        return Report.format("%.0f MB", outcome.figure(name) / BYTES_PER_MB);
    }
}
