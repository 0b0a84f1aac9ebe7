package io.clusterjar.search.query;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Posting;
import io.clusterjar.search.index.PostingList;
import io.clusterjar.search.index.Postings;
import io.clusterjar.search.query.Clause.Pattern;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldMask;
import io.clusterjar.search.schema.FieldOption;
import io.clusterjar.search.schema.IndexOption;
import io.clusterjar.search.text.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Looks up words and tags in the dictionaries of an index, and expands patterns and fuzzy words over them. */
final class TermMatchers {

    private static final int[] NO_POSITIONS = {};
    private static final int WORK_PER_TERM = 20;
    private static final int COMPARED_BYTES_PER_UNIT = 16;
    private static final int DECODED_POSITIONS_PER_UNIT = 4;

    private final Index index;
    private final StepBudget budget;
    private int termCount;
    private boolean reachedExpansionLimit;

    TermMatchers(Index index, StepBudget budget) {
        this.index = index;
        this.budget = budget;
    }

    boolean reachedExpansionLimit() {
        return reachedExpansionLimit;
    }

    Matcher word(String word, FieldMask fields, double weight) {
        if (word.isEmpty() && !fields.equals(FieldMask.ALL)) {
            requireEmptyValues(fields.intersects(fieldsWith(FieldOption.INDEXEMPTY)));
        }
        countTerm();
        PostingList<Posting> postings = index.postings(word).reader();
        int documentCount = postings.size();
        boolean hasFields = !index.schema().has(IndexOption.NOFIELDS);
        boolean hasOffsets = !index.schema().has(IndexOption.NOOFFSETS);
        return new PostingsMatcher<>(
                postings,
                posting -> {
                    budget.spend(posting.positions().length / DECODED_POSITIONS_PER_UNIT);
                    if (hasFields ? !posting.fields().intersects(fields) : fields.isEmpty()) {
                        return null;
                    }
                    int[] positions = hasOffsets ? posting.positions() : NO_POSITIONS;
                    return new Hit.Term(weight, word, false, posting.frequency(), documentCount, positions);
                },
                budget);
    }

    /** Returns a matcher for each word that fits a pattern. As in Redis, stems count, except in a suffix trie. */
    List<Matcher> words(Pattern pattern, FieldMask fields) {
        FieldMask withTrie = fieldsWith(FieldOption.WITHSUFFIXTRIE);
        boolean isAffix = pattern.form() == Pattern.Form.SUFFIX || pattern.form() == Pattern.Form.INFIX;
        if (isAffix
                && !withTrie.isEmpty()
                && !fields.equals(FieldMask.ALL)
                && !fields.and(withTrie).equals(fields)) {
            throw new CommandError("Contains query on fields without WITHSUFFIXTRIE support");
        }
        boolean skipsStems = pattern.form() != Pattern.Form.PREFIX && fields.intersects(withTrie);
        return wordMatchers(
                expand(
                        index.terms(),
                        pattern,
                        term -> !(skipsStems && term.startsWith(Terms.STEM_PREFIX))
                                && (pattern.form() == Pattern.Form.PREFIX || isSpelled(term))),
                fields);
    }

    List<Matcher> words(Clause.Fuzzy fuzzy, FieldMask fields) {
        EditDistance distance = new EditDistance(fuzzy.text(), fuzzy.maxEdits());
        return wordMatchers(scan(index.terms(), "", term -> distance.to(term, budget) >= 0 && isSpelled(term)), fields);
    }

    /** Returns a matcher for each tag of the index that one alternative of a tag list describes. */
    List<Matcher> tags(Field field, Node alternative) {
        NavigableMap<String, Postings<Document>> dictionary = index.tags(field);
        List<Matcher> matchers = new ArrayList<>();
        List<String> tags = alternative.clause instanceof Pattern pattern
                ? expand(dictionary, pattern, _ -> true)
                : List.of(textOf(alternative));
        for (String tag : tags) {
            requireEmptyValues(!tag.isEmpty() || field.has(FieldOption.INDEXEMPTY));
            countTerm();
            Postings<Document> documents = dictionary.get(tag);
            if (documents != null) {
                Hit hit = new Hit.Term(1, tag, true, 1, documents.size(), NO_POSITIONS);
                matchers.add(new PostingsMatcher<>(documents, _ -> hit, budget));
            }
        }
        return matchers;
    }

    private static String textOf(Node tag) {
        return tag.clause instanceof Clause.Term term
                ? term.text()
                : tag.children.stream().map(TermMatchers::textOf).collect(Collectors.joining(" "));
    }

    /** Returns false for the codes of sounds and synonym groups. */
    private static boolean isSpelled(String term) {
        return !term.startsWith(Terms.PHONETIC_PREFIX) && !term.startsWith(Terms.SYNONYM_PREFIX);
    }

    private List<Matcher> wordMatchers(List<String> words, FieldMask fields) {
        return words.stream().map(word -> word(word, fields, 1)).toList();
    }

    private List<String> expand(NavigableMap<String, ?> dictionary, Pattern pattern, Predicate<String> isEligible) {
        String text = pattern.text();
        if (pattern.form() != Pattern.Form.WILDCARD
                && text.length() < index.config().minPrefix()) {
            return List.of();
        }
        Predicate<String> fits = switch (pattern.form()) {
            case PREFIX -> _ -> true;
            case SUFFIX -> term -> term.endsWith(text);
            case INFIX -> term -> term.contains(text);
            case WILDCARD -> new WildcardPattern(text)::matches;
        };
        String prefix = switch (pattern.form()) {
            case PREFIX -> text;
            case SUFFIX, INFIX -> "";
            case WILDCARD -> WildcardPattern.literalPrefix(text);
        };
        boolean isAnchored = pattern.form() == Pattern.Form.PREFIX || pattern.form() == Pattern.Form.SUFFIX;
        return scan(dictionary, prefix, term -> {
            budget.spend((isAnchored ? 1L : term.length()) * text.length() / COMPARED_BYTES_PER_UNIT);
            return !term.isEmpty() && isEligible.test(term) && fits.test(term);
        });
    }

    private List<String> scan(NavigableMap<String, ?> dictionary, String prefix, Predicate<String> test) {
        List<String> found = new ArrayList<>();
        int limit = index.config().maxPrefixExpansions();
        for (String term : dictionary.tailMap(prefix, true).keySet()) {
            budget.spend(PostingsMatcher.WORK_PER_LOOKUP);
            if (!term.startsWith(prefix)) {
                break;
            }
            if (test.test(term)) {
                if (found.size() == limit) {
                    reachedExpansionLimit = true;
                    break;
                }
                found.add(term);
            }
        }
        return found;
    }

    private FieldMask fieldsWith(FieldOption option) {
        budget.spend(index.schema().fields().size());
        FieldMask mask = FieldMask.NONE;
        for (Field field : index.schema().fields()) {
            mask = field.has(option) ? mask.or(field.mask()) : mask;
        }
        return mask;
    }

    private void countTerm() {
        budget.spend(WORK_PER_TERM);
        if (++termCount > QueryLimits.MAX_TERMS) {
            throw new CommandError("Query expands to more than " + QueryLimits.MAX_TERMS + " terms");
        }
    }

    private static void requireEmptyValues(boolean isIndexed) {
        if (!isIndexed) {
            throw new SearchError(
                    ErrorCode.SYNTAX,
                    "Use `INDEXEMPTY` in field creation in order to index and query for empty strings");
        }
    }
}
