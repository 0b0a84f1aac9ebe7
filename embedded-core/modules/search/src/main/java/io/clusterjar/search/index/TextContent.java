package io.clusterjar.search.index;

import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldMask;
import io.clusterjar.search.schema.FieldOption;
import io.clusterjar.search.schema.IndexOption;
import io.clusterjar.search.schema.Schema;
import io.clusterjar.search.text.Language;
import io.clusterjar.search.text.Phonetics;
import io.clusterjar.search.text.Terms;
import io.clusterjar.search.text.Tokenizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** The terms of all text fields of one document. Positions run on from one field to the next. */
final class TextContent {
    private static final int[] NO_POSITIONS = {};

    /** The words, and their stems, phonetic codes and synonym groups with a prefix. */
    final Map<String, Occurrences> terms = new LinkedHashMap<>();

    private final Index index;
    private final SearchConfig config;
    private final Language language;

    private final List<Map.Entry<Field, List<String>>> added = new ArrayList<>();
    private LongConsumer work;
    private int position;
    private int length;
    private int maxFrequency;

    TextContent(Index index, Language language, DocumentBudget budget) {
        work = budget::spend;
        this.index = index;
        config = index.config();
        this.language = language;
    }

    int length() {
        return length;
    }

    int maxFrequency() {
        return maxFrequency;
    }

    /**
     * Adds the values of a field. Only a JSON array has more than one.
     *
     * @throws DocumentLimitException without keeping any word of the field
     */
    void add(Field field, List<String> values) {
        try {
            addWords(field, values);
        } catch (DocumentLimitException e) {
            rollBack();
            throw e;
        }
        added.add(Map.entry(field, values));
    }

    /** Analyzes the complete fields again. This happens at most twice: at the limit, and at the end of its reserve. */
    private void rollBack() {
        terms.clear();
        position = 0;
        length = 0;
        maxFrequency = 0;
        LongConsumer limited = work;
        work = _ -> {}; // The budget has already counted these words.
        added.forEach(entry -> addWords(entry.getKey(), entry.getValue()));
        work = limited;
    }

    private void addWords(Field field, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            if (i > 0) {
                position = sum(position, Math.max(0, config.multiTextSlop() - 1));
            }
            String value = values.get(i);
            if (value.isEmpty() && field.has(FieldOption.INDEXEMPTY)) {
                addWord(field, "");
            }
            Tokenizer.forEach(value, language, index.schema().stopWords(), token -> addWord(field, token.term()));
        }
    }

    private void addWord(Field field, String word) {
        position = sum(position, 1);
        length = sum(length, weight(field));
        count(word, field, weight(field));
        if (!field.has(FieldOption.NOSTEM) && word.length() >= config.minStemLength()) {
            String stem = index.stemmers().stem(language, word);
            if (!stem.equals(word)) {
                count(Terms.STEM_PREFIX + stem, field, 1); // As in Redis, the field's weight does not apply.
            }
        }
        if (field.has(FieldOption.PHONETIC) && word.length() >= config.minPhoneticLength()) {
            String code = Phonetics.encode(word);
            if (!code.isEmpty()) {
                count(Terms.PHONETIC_PREFIX + code, field, weight(field));
            }
        }
        for (String group : index.synonyms().groupsOf(word)) {
            count(Terms.SYNONYM_PREFIX + group, field, weight(field));
        }
    }

    private void count(String term, Field field, int weight) {
        work.accept(1);
        Occurrences occurrences = terms.computeIfAbsent(term, _ -> new Occurrences());
        index.memory.reserve(occurrences.count == 0 ? IndexMemory.ENTRY_BYTES + term.length() : 2 * Integer.BYTES);
        occurrences.add(field, position, weight);
        maxFrequency = Math.max(maxFrequency, occurrences.frequency);
    }

    /** Frequencies are integers, so a weight is rounded down, and counts at least once. */
    private static int weight(Field field) {
        return Math.max(1, (int) field.weight());
    }

    private static int sum(int a, int b) {
        return (int) Math.min(Integer.MAX_VALUE, (long) a + b);
    }

    /** The occurrences of one term so far. */
    static final class Occurrences {
        private FieldMask fields = FieldMask.NONE;
        private int[] positions = new int[1];
        private int count;
        private int frequency;

        private void add(Field field, int position, int weight) {
            if (count == positions.length) {
                positions = Arrays.copyOf(positions, 2 * count);
            }
            positions[count++] = position;
            fields = fields.or(field.mask());
            frequency = sum(frequency, weight);
        }

        Posting toPosting(int documentId, Schema schema) {
            return new Posting(
                    documentId,
                    schema.has(IndexOption.NOFREQS) ? 1 : frequency,
                    schema.has(IndexOption.NOFIELDS) ? FieldMask.ALL : fields,
                    schema.has(IndexOption.NOOFFSETS) ? NO_POSITIONS : Arrays.copyOf(positions, count));
        }
    }
}
