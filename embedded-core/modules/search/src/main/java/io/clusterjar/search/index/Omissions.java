package io.clusterjar.search.index;

import io.clusterjar.search.schema.Field;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The omissions of one index. Each leaves with its document. Used only on the node's thread.
 *
 * <p>Besides a query on the field, these requests fail if a part of a document is omitted:
 *
 * <ul>
 *   <li>The value of a {@code SORTABLE} field: sorting or aggregating the document by that field.
 *   <li>A vector: {@code KNN} on that field, unless its filter excludes the document.
 *   <li>Tags: {@code FT.TAGVALS}, and the scores of a query on that field.
 *   <li>Text: corrections of {@code FT.SPELLCHECK}, a phrase whose words the document has, and the scores of words,
 *       tags and {@code *}.
 *   <li>A path that the index's {@code FILTER}, score or payload reads: any query that could match the document,
 *       {@code FT.TAGVALS}, {@code FT.SPELLCHECK}, and scores as for text.
 * </ul>
 *
 * <p>An omitted value is assumed to be valid. If it is also malformed, Redis leaves out the whole document.
 */
public final class Omissions {
    private final Postings<Document> documents = new Postings<>();
    private final Postings<Omission> undecided = new Postings<>();
    private final Postings<Omission> text = new Postings<>();
    private final Map<Field, Postings<Omission>> byField = new TreeMap<>(Comparator.comparingInt(Field::number));

    Omissions() {}

    void add(Omission omission) {
        Document document = omission.document();
        Field field = omission.field();
        document.addTo(documents, document);
        document.addTo(field == null ? undecided : Postings.in(byField, field), omission);
        if (field != null && !field.mask().isEmpty()) {
            document.addTo(text, omission);
        }
    }

    /** Returns the documents that have any omission. */
    public Postings<Document> documents() {
        return documents;
    }

    /** Returns the omissions without a field. No result may contain their documents. */
    public Postings<Omission> undecided() {
        return undecided;
    }

    /** Returns one omission of each document that lacks words. */
    public Postings<Omission> text() {
        return text;
    }

    /** Returns the fields that any document lacks, in the order of the schema. */
    public Set<Field> fields() {
        return Collections.unmodifiableSet(byField.keySet());
    }

    public Postings<Omission> of(Field field) {
        Postings<Omission> found = byField.get(field);
        return found == null ? new Postings<>() : found;
    }

    /** Throws the error of the first omission, if there is one. */
    public static void requireNone(Postings<Omission> omissions) {
        if (!omissions.isEmpty()) {
            throw omissions.iterator().next().error();
        }
    }
}
