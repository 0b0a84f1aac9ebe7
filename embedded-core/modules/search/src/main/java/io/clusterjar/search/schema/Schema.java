package io.clusterjar.search.schema;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.expression.Expression;
import io.clusterjar.search.text.Language;
import io.clusterjar.search.text.StopWords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The definition of an index: the arguments of its {@code FT.CREATE}, and the fields added later. Immutable. */
public final class Schema {
    public static final int MAX_PREFIXES = 1024;
    public static final int MAX_STOP_WORDS = 1024;
    public static final int MAX_FIELDS = 1024;

    /** With more text fields, an index reports {@code MAXTEXTFIELDS}. */
    private static final int NARROW_TEXT_FIELDS = 32;

    private static final long MAX_TEMPORARY_SECONDS = Integer.MAX_VALUE;

    private final String name;
    private final List<List<String>> statements;
    private final Set<IndexOption> options = EnumSet.noneOf(IndexOption.class);
    private final Map<String, Field> fieldsByName = new HashMap<>();
    private final List<Field> fields = new ArrayList<>();
    /** The positions of the option {@code SKIPINITIALSCAN} in the first statement, in descending order. */
    private final List<Integer> skipScanPositions = new ArrayList<>();

    private int textFields;
    private boolean onJson;
    private List<String> prefixes = List.of("");
    private @Nullable String filterText;
    private @Nullable Expression filter;
    private Language language = Language.ENGLISH;
    private @Nullable String languageField;
    private double score = 1;
    private @Nullable String scoreField;
    private @Nullable String payloadField;
    private @Nullable StopWords stopWords;
    private long temporarySeconds;

    /**
     * Parses a definition.
     *
     * @param arguments the arguments of {@code FT.CREATE} after the name
     * @throws CommandError if the definition is invalid
     */
    public static Schema parse(String name, List<String> arguments) {
        return new Schema(name, List.of(List.copyOf(arguments)));
    }

    /**
     * Returns this definition with more fields.
     *
     * @param arguments the arguments of {@code FT.ALTER} after {@code ADD}
     * @throws CommandError if a field is invalid
     */
    public Schema with(List<String> arguments) {
        List<List<String>> all = new ArrayList<>(statements);
        all.add(List.copyOf(arguments));
        return new Schema(name, List.copyOf(all));
    }

    /**
     * Refuses the last statement if Redis does. Stored and replicated definitions are not checked, so they always load.
     *
     * @param earlierFields the number of fields before that statement
     */
    public void checkLastStatement(int earlierFields) {
        if (statements.size() == 1 && filterText != null) {
            Expression.parse(filterText);
        }
        for (Field field : fields().subList(earlierFields, fields().size())) {
            if (field.type() == FieldType.VECTOR && !field.vector().conflict().isEmpty()) {
                throw new SearchError(ErrorCode.PARSE_ARGS, field.vector().conflict());
            }
        }
    }

    private Schema(String name, List<List<String>> statements) {
        this.name = name;
        this.statements = statements;
        Arguments in = new Arguments(statements.get(0));
        while (!in.accept("SCHEMA")) {
            int position = statements.get(0).size() - in.rest().size();
            readOption(in);
            if (statements.get(0).get(position).equalsIgnoreCase(IndexOption.SKIPINITIALSCAN.name())) {
                skipScanPositions.add(0, position);
            }
        }
        if (!in.hasNext()) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Fields arguments are missing");
        }
        readFields(in);
        for (List<String> addition : statements.subList(1, statements.size())) {
            readFields(new Arguments(addition));
        }
        if (textFields > NARROW_TEXT_FIELDS) {
            options.add(IndexOption.MAXTEXTFIELDS);
        }
    }

    private void readOption(Arguments in) {
        for (IndexOption option : IndexOption.values()) {
            if (option != IndexOption.INDEXALL && in.accept(option.name())) {
                options.add(option);
                if (option == IndexOption.NOOFFSETS) {
                    options.add(IndexOption.NOHL);
                }
                return;
            }
        }
        if (in.accept("ON")) {
            onJson = isJson(in.next("ON"));
        } else if (in.accept("PREFIX")) {
            List<String> listed = limited(in.nextList("PREFIX"), MAX_PREFIXES, "prefixes");
            prefixes = listed.isEmpty() ? List.of("") : listed;
        } else if (in.accept("FILTER")) {
            filterText = in.next("FILTER");
            filter = Expression.parseStored(filterText);
        } else if (in.accept("LANGUAGE")) {
            language = toLanguage(in.next("LANGUAGE"));
        } else if (in.accept("LANGUAGE_FIELD")) {
            languageField = in.next("LANGUAGE_FIELD");
        } else if (in.accept("SCORE")) {
            score = toScore(in.next("SCORE"));
        } else if (in.accept("SCORE_FIELD")) {
            scoreField = in.next("SCORE_FIELD");
        } else if (in.accept("PAYLOAD_FIELD")) {
            payloadField = in.next("PAYLOAD_FIELD");
        } else if (in.accept("STOPWORDS")) {
            stopWords = StopWords.of(limited(in.nextList("STOPWORDS"), MAX_STOP_WORDS, "stop words"));
        } else if (in.accept("TEMPORARY")) {
            temporarySeconds = in.nextLong("TEMPORARY", 1, MAX_TEMPORARY_SECONDS);
        } else if (in.accept("INDEXALL")) {
            readIndexAll(in);
        } else {
            throw new SearchError(
                    ErrorCode.ARG_UNRECOGNIZED, "Unknown argument `" + in.nextOr("No schema found") + "`");
        }
    }

    private void readIndexAll(Arguments in) {
        if (in.accept("ENABLE")) {
            options.add(IndexOption.INDEXALL);
        } else if (!in.accept("DISABLE")) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Invalid argument for `INDEXALL`, use ENABLE/DISABLE");
        }
    }

    private static boolean isJson(String type) {
        if (!type.equalsIgnoreCase("JSON") && !type.equalsIgnoreCase("HASH")) {
            throw new SearchError(ErrorCode.ADD_ARGS, "Invalid rule type: " + type);
        }
        return type.equalsIgnoreCase("JSON");
    }

    private static Language toLanguage(String text) {
        Language language = Language.of(text);
        if (language == null) {
            throw new SearchError(ErrorCode.ADD_ARGS, "Invalid language");
        }
        return language;
    }

    private static double toScore(String text) {
        double score = Arguments.toDouble(text);
        if (!(score >= 0 && score <= 1)) {
            throw new SearchError(ErrorCode.ADD_ARGS, "Invalid score");
        }
        return score;
    }

    private static List<String> limited(List<String> values, int max, String what) {
        if (values.size() > max) {
            throw new CommandError("An index is limited to " + max + " " + what);
        }
        return values;
    }

    private void readFields(Arguments in) {
        while (in.hasNext()) {
            if (fields.size() == MAX_FIELDS) {
                throw new SearchError(ErrorCode.LIMIT_OVER, "Schema is limited to " + MAX_FIELDS + " fields");
            }
            Field field = new FieldParser(this, in).parse();
            fields.add(field);
            fieldsByName.put(field.name(), field);
            textFields += field.mask().isEmpty() ? 0 : 1;
        }
    }

    int textFieldCount() {
        return textFields;
    }

    public String name() {
        return name;
    }

    /** Returns the arguments that were passed to {@link #parse}, followed by those of each {@link #with}. */
    public List<List<String>> statements() {
        return statements;
    }

    /** Returns the arguments of an {@code FT.CREATE} that also indexes the existing keys. */
    public List<String> scanningStatement() {
        List<String> arguments = new ArrayList<>(statements.get(0));
        for (int position : skipScanPositions) {
            arguments.remove(position);
        }
        return arguments;
    }

    public boolean onJson() {
        return onJson;
    }

    /** Returns the key prefixes. An index on all keys has the empty prefix. */
    public List<String> prefixes() {
        return prefixes;
    }

    /** Returns true if a key has one of the prefixes. */
    public boolean covers(String key) {
        for (String prefix : prefixes) {
            if (key.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    public boolean has(IndexOption option) {
        return options.contains(option);
    }

    public @Nullable Expression filter() {
        return filter;
    }

    public @Nullable String filterText() {
        return filterText;
    }

    public Language language() {
        return language;
    }

    public @Nullable String languageField() {
        return languageField;
    }

    /** Returns the score of a document that has none of its own. */
    public double score() {
        return score;
    }

    public @Nullable String scoreField() {
        return scoreField;
    }

    public @Nullable String payloadField() {
        return payloadField;
    }

    public StopWords stopWords() {
        return stopWords == null ? StopWords.DEFAULT : stopWords;
    }

    public boolean hasOwnStopWords() {
        return stopWords != null;
    }

    /** Returns the idle time after which the index is dropped, or 0 if it is permanent. */
    public long temporarySeconds() {
        return temporarySeconds;
    }

    public List<Field> fields() {
        return Collections.unmodifiableList(fields);
    }

    /** Returns the field with a name. A field that was declared with {@code AS} is not found by its identifier. */
    public @Nullable Field field(String name) {
        return fieldsByName.get(name);
    }
}
