package io.clusterjar.search.index;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldOption;
import io.clusterjar.search.schema.Schema;
import io.clusterjar.search.text.Language;
import io.clusterjar.search.text.Terms;
import io.clusterjar.search.vector.Point;
import io.clusterjar.search.vector.VectorIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Everything that one key adds to an index. All fields are read and checked before the index changes. */
final class DocumentContent {
    private static final @Nullable Datum[] NO_SORT_VALUES = {};
    private static final double[] @Nullable [] NO_NUMBERS = {};

    /** A part that exceeds a limit. The field is that of {@link Omission}. */
    record Omitted(@Nullable Field field, String reason) {}

    final float score;
    final @Nullable String payload;
    final Language language;
    final TextContent text;
    /** Each adds the values of one field other than text to the index. */
    final List<Consumer<Document>> additions = new ArrayList<>();

    /** The parts that exceed a limit. */
    final List<Omitted> omitted = new ArrayList<>();

    private final Index index;
    private final Source source;
    private final DocumentBudget budget = new DocumentBudget();

    private @Nullable Datum[] sortValues = NO_SORT_VALUES;
    private double[] @Nullable [] numbers = NO_NUMBERS;

    /** Why the language is unknown. No text can be analyzed then. */
    private @Nullable DocumentLimitException languageFailure;

    DocumentContent(Index index, Source source) {
        this.index = index;
        this.source = source;
        Schema schema = index.schema();
        index.memory.reserve(
                IndexMemory.ENTRY_BYTES + 2L * Integer.BYTES * schema.fields().size());
        Datum ownScore = special(schema.scoreField(), e -> omit(null, e));
        score = (float) (ownScore == null ? schema.score() : ownScore.number().orElse(schema.score()));
        Datum ownPayload = special(schema.payloadField(), e -> omit(null, e));
        payload = ownPayload == null ? null : ownPayload.text();
        Datum languageName = special(schema.languageField(), e -> languageFailure = e);
        Language ownLanguage = languageName == null ? null : Language.of(languageName.text());
        language = ownLanguage == null ? schema.language() : ownLanguage;
        text = new TextContent(index, language, budget);
    }

    /** Returns the work of reading this document. */
    long steps() {
        return budget.spent();
    }

    /** Returns the values of the sortable fields by field number. The array is empty if there are none. */
    @Nullable
    Datum[] sortValues() {
        return sortValues;
    }

    /** Returns the indexed numbers, or the longitude and the latitude of each place, like {@link #sortValues}. */
    double[] @Nullable [] numbers() {
        return numbers;
    }

    private void setSortValue(Field field, Datum value) {
        if (sortValues.length == 0) {
            sortValues = new Datum[index.schema().fields().size()];
        }
        sortValues[field.number()] = value;
    }

    private void setNumbers(Field field, double[] values) {
        if (numbers.length == 0) {
            numbers = new double[index.schema().fields().size()][];
        }
        numbers[field.number()] = values;
    }

    private @Nullable Datum special(@Nullable String identifier, Consumer<DocumentLimitException> onLimit) {
        try {
            Datum value = identifier == null ? null : source.first(identifier);
            return Datum.NULL.equals(value) ? null : value;
        } catch (DocumentLimitException e) {
            onLimit.accept(e);
            return null;
        }
    }

    /** Records an {@link Omission}. */
    void omit(@Nullable Field field, DocumentLimitException cause) {
        index.memory.reserve(IndexMemory.ENTRY_BYTES);
        omitted.add(new Omitted(field, cause.reason()));
        additions.add(document ->
                index.omissions().add(new Omission(index.name(), document, field, cause.reason(), cause.hasValue())));
    }

    /**
     * Reads a field, or omits it if it exceeds a limit.
     *
     * @throws CommandError with the text of the indexing failure
     */
    void read(Field field) {
        if (field.has(FieldOption.NOINDEX) && !field.has(FieldOption.SORTABLE)) {
            return;
        }
        try {
            readValues(field);
        } catch (DocumentLimitException e) {
            omit(field, e);
        }
    }

    private void readValues(Field field) {
        boolean isPresent = switch (field.type()) {
            case NUMERIC -> readNumbers(field);
            case VECTOR -> readVectors(field);
            case TEXT, TAG, GEO, GEOSHAPE -> readStrings(field);
        };
        if (!isPresent && field.has(FieldOption.INDEXMISSING)) {
            additions.add(index.data(field)::addMissing);
        }
    }

    private boolean readNumbers(Field field) {
        double[] values = source.numbers(field);
        if (values == null) {
            return false;
        }
        budget.spend(values.length);
        index.memory.reserve((long) values.length * IndexMemory.ENTRY_BYTES);
        if (field.has(FieldOption.SORTABLE) && values.length > 0) {
            setSortValue(field, Datum.of(values[0]));
        }
        if (!field.has(FieldOption.NOINDEX)) {
            setNumbers(field, values);
            additions.add(document -> index.data(field).addNumbers(document, values));
        }
        return true;
    }

    private boolean readVectors(Field field) {
        Point[] vectors = source.vectors(field, index.vectors(field));
        if (vectors != null && vectors.length > 0) {
            budget.spend(vectors.length * (1L + field.vector().blobBytes() / DocumentBudget.BYTES_PER_STEP));
            index.memory.reserve(VectorIndex.sizeBytes(vectors));
            additions.add(document -> index.vectors(field).add(document.id(), vectors));
        }
        return vectors != null;
    }

    private boolean readStrings(Field field) {
        List<String> values = source.strings(field);
        if (values == null) {
            return false;
        }
        for (String value : values) {
            budget.spend(1 + value.length() / DocumentBudget.BYTES_PER_STEP);
            index.memory.reserve(IndexMemory.ENTRY_BYTES + value.length());
        }
        if (field.has(FieldOption.SORTABLE) && !values.isEmpty()) {
            String first = values.getFirst();
            setSortValue(field, Datum.of(field.has(FieldOption.UNF) ? first : Terms.lowerCase(first)));
        }
        if (!field.has(FieldOption.NOINDEX)) {
            analyze(field, values);
        }
        return true;
    }

    private void analyze(Field field, List<String> values) {
        FieldData data = index.data(field);
        switch (field.type()) {
            case TEXT -> {
                if (languageFailure != null) {
                    throw new DocumentLimitException(languageFailure.reason());
                }
                text.add(field, values);
            }
            case TAG -> {
                List<String> tags = new ArrayList<>();
                Tags.forEach(field, values, tag -> {
                    budget.spend(1);
                    index.memory.reserve(IndexMemory.ENTRY_BYTES);
                    tags.add(tag);
                });
                additions.add(document -> data.addTags(document, tags));
            }
            case GEO -> {
                List<Place> places = values.stream().map(Place::parse).toList();
                setNumbers(
                        field,
                        places.stream()
                                .flatMapToDouble(place -> DoubleStream.of(place.longitude(), place.latitude()))
                                .toArray());
                additions.add(document -> data.addPlaces(document, places));
            }
            case GEOSHAPE -> {
                for (String value : values) {
                    if (value.chars().filter(c -> c == ',').count() >= Shape.MAX_POINTS) {
                        throw new DocumentLimitException("A shape is limited to " + Shape.MAX_POINTS + " points");
                    }
                    Shape shape = Shape.parse(value, field);
                    additions.add(document -> data.addShape(document, shape));
                }
            }
            case NUMERIC, VECTOR -> throw new IllegalArgumentException("type=" + field.type() + " has no strings");
        }
    }
}
