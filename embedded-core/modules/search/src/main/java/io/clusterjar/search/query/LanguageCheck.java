package io.clusterjar.search.query;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.query.Clause.Pattern;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldMask;
import io.clusterjar.search.schema.FieldOption;
import io.clusterjar.search.text.Language;
import io.clusterjar.search.text.Scripts;
import io.clusterjar.search.text.Terms;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Refuses a query whose matches depend on text analysis that only Redis has: the division of Chinese text into words,
 * and Yiddish stems. The decision depends on the indexed documents, so that all other queries still work.
 */
final class LanguageCheck {
    private static final String NO_SEGMENTER = "Dividing Chinese text into words is not supported by clusterjar, and"
            + " the result of this query depends on it. Separate the words of the documents with spaces, and search"
            + " for whole words with VERBATIM and without SLOP, or use a TAG field";
    private static final String NO_STEMMER = "Yiddish stems are not supported by clusterjar, and the result of this"
            + " query depends on them. Search for whole words with VERBATIM, or declare the field NOSTEM";
    private static final int COMPARED_BYTES_PER_STEP = 16;

    private final Index index;
    private final QueryOptions options;
    private final Language language;
    private final boolean hasChineseDocuments;
    private final boolean hasYiddishDocuments;

    private LanguageCheck(Index index, QueryOptions options) {
        this.index = index;
        this.options = options;
        language = options.language == null ? index.schema().language() : options.language;
        hasChineseDocuments = index.hasDocumentsIn(Language.CHINESE);
        hasYiddishDocuments = index.hasDocumentsIn(Language.YIDDISH);
    }

    /**
     * Checks an expanded query.
     *
     * @throws CommandError if Redis could find other documents
     */
    static void check(Index index, QueryOptions options, Node root) {
        LanguageCheck check = new LanguageCheck(index, options);
        if (check.hasChineseDocuments || check.language == Language.CHINESE) {
            check.checkChinese(root, options.isVerbatim);
        }
        if (check.hasYiddishDocuments || check.language == Language.YIDDISH) {
            check.checkYiddish(root, check.stemmedFields());
        }
    }

    private void checkYiddish(Node node, FieldMask stemmedFields) {
        if (node.clause instanceof Clause.Tags) {
            return;
        }
        if (node.fields.intersects(stemmedFields) && Scripts.hasHebrew(textComparedWithStems(node.clause))) {
            throw new CommandError(NO_STEMMER);
        }
        node.children.forEach(child -> checkYiddish(child, stemmedFields));
    }

    /** Returns the text of a clause that can match the stems of an index, or else an empty string. */
    private static String textComparedWithStems(Clause clause) {
        return switch (clause) {
            case Clause.Term term -> term.text().startsWith(Terms.STEM_PREFIX) ? term.text() : "";
            case Pattern(Pattern.Form form, String text) -> form == Pattern.Form.PREFIX ? "" : text;
            case Clause.Fuzzy fuzzy -> fuzzy.text();
            case Clause.Operator _, Clause.OnField _, Clause.Keys _, VectorDraft _ -> "";
        };
    }

    private FieldMask stemmedFields() {
        FieldMask mask = FieldMask.NONE;
        for (Field field : index.schema().fields()) {
            mask = field.has(FieldOption.NOSTEM) ? mask : mask.or(field.mask());
        }
        return mask;
    }

    private void checkChinese(Node node, boolean inheritsVerbatim) {
        if (node.clause instanceof Clause.Tags) {
            return;
        }
        boolean isVerbatim = inheritsVerbatim || node.isVerbatim;
        boolean isUncertain = node.clause instanceof Clause.Term term
                ? !term.isExpansion() && isUncertain(term.text(), node.fields, isVerbatim)
                : hasChineseDocuments
                        && seesAnyChineseWord(node)
                        && hasRun(node.fields, 0, _ -> true, LanguageCheck::isChinese);
        if (isUncertain) {
            throw new CommandError(NO_SEGMENTER);
        }
        node.children.forEach(child -> checkChinese(child, isVerbatim));
    }

    /** Returns true if the division of the word, or of a run of characters in a document, can decide a match. */
    private boolean isUncertain(String word, FieldMask fields, boolean isVerbatim) {
        List<String> characters = Scripts.hanCharacters(word);
        if (characters.isEmpty()) {
            return false;
        }
        boolean isMixed = !String.join("", characters).equals(word);
        boolean isDivided = language == Language.CHINESE && !isVerbatim;
        if (isDivided && (isMixed || hasRun(fields, word.length(), isPartOf(word), _ -> true))) {
            return true;
        }
        // Redis finds the parts of a divided word in any run. A whole word needs a run that contains all of it.
        List<String> parts = isDivided || isMixed ? characters : List.of(word);
        return hasChineseDocuments
                && hasRun(
                        fields,
                        word.length(),
                        run -> !run.equals(word) && parts.stream().anyMatch(run::contains),
                        LanguageCheck::isChinese);
    }

    private static Predicate<String> isPartOf(String word) {
        return run -> !run.equals(word) && word.contains(run);
    }

    /** Returns true if a node can match Chinese words by their shape, or counts the words between its operands. */
    private boolean seesAnyChineseWord(Node node) {
        return switch (node.clause) {
            case Pattern(Pattern.Form form, String text) -> {
                boolean isOpen = form == Pattern.Form.WILDCARD && text.chars().allMatch(c -> c == '?' || c == '*');
                yield isOpen || !Scripts.hanCharacters(text).isEmpty();
            }
            case Clause.Fuzzy(String text, int maxEdits) ->
                text.length() <= maxEdits || !Scripts.hanCharacters(text).isEmpty();
            case Clause.Operator operator ->
                operator == Clause.Operator.AND && (node.slop == Node.NO_SLOP ? options.slop : node.slop) > 0;
            case Clause.Term _, Clause.OnField _, Clause.Keys _, VectorDraft _ -> false;
        };
    }

    private static boolean isChinese(Document document) {
        return document.language() == Language.CHINESE;
    }

    /** Returns true if an indexed term with Chinese characters passes a test, in a document that passes another. */
    private boolean hasRun(FieldMask fields, int comparedBytes, Predicate<String> test, Predicate<Document> owner) {
        for (String term : index.terms().tailMap(Scripts.BEFORE_HAN, true).keySet()) {
            options.budget()
                    .spend(PostingsMatcher.WORK_PER_LOOKUP
                            + (1L + comparedBytes) * term.length() / COMPARED_BYTES_PER_STEP);
            if (test.test(term) && !Scripts.hanCharacters(term).isEmpty() && occurs(term, fields, owner)) {
                return true;
            }
        }
        return false;
    }

    private boolean occurs(String term, FieldMask fields, Predicate<Document> owner) {
        Matcher matcher = new TermMatchers(index, options.budget()).word(term, fields, 1);
        for (int id = matcher.nextCandidate(0); id != Matcher.END; id = matcher.nextCandidate(id + 1)) {
            Document document = Objects.requireNonNull(index.document(id));
            if (owner.test(document) && matcher.match(document) != null) {
                return true;
            }
        }
        return false;
    }
}
