package io.clusterjar.search.hybrid;

import io.clusterjar.search.aggregate.ShardRows;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.result.FieldLoader;
import io.clusterjar.search.schema.Arguments;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which columns of a row hold the key and the scores. Without LOAD, a row has {@code __key} and {@code
 * __score}. LOAD replaces both, unless a step needs them. A score that YIELD_SCORE_AS names is always there.
 */
final class Columns {
    static final String SCORE = "__score";

    /** The column that identifies a loaded document until its scores are added. No reply contains it. */
    static final String IDENTITY = "\0key";

    /** A field that no document has. Loading it declares a column and leaves it empty. */
    private static final String NO_FIELD = "\0none";

    private enum Score {
        TEXT,
        VECTOR,
        FUSED
    }

    private final Map<String, Score> scoresByAlias = new LinkedHashMap<>();
    private final Map<String, String> loadedPaths = new LinkedHashMap<>();
    private final Set<String> read = new HashSet<>();
    private boolean hasLoad;
    private boolean loadsAll;

    /** Takes the names of YIELD_SCORE_AS. As in Redis, a later clause takes over a name. */
    Columns(@Nullable String text, @Nullable String vector, @Nullable String fused) {
        name(text, Score.TEXT);
        name(vector, Score.VECTOR);
        name(fused, Score.FUSED);
    }

    private void name(@Nullable String alias, Score score) {
        if (alias != null) {
            scoresByAlias.put(alias, score);
        }
    }

    /** Records the list of a LOAD, which is empty for {@code LOAD *}. */
    void load(List<String> list) {
        hasLoad = true;
        loadsAll |= list.isEmpty();
        Arguments fields = new Arguments(list);
        while (fields.hasNext()) {
            String path = property(fields.next("LOAD"));
            loadedPaths.putIfAbsent(fields.accept("AS") && fields.hasNext() ? fields.next("LOAD") : path, path);
        }
    }

    /** Records the properties that a step reads. */
    void read(List<String> properties) {
        properties.stream()
                .map(Columns::property)
                .filter(name -> !loadedPaths.containsKey(name))
                .forEach(this::readUnloaded);
    }

    private void readUnloaded(String name) {
        boolean isOfRanking = scoresByAlias.getOrDefault(name, Score.FUSED) != Score.FUSED;
        if ((hasLoad && name.equals(SCORE)) || (loadsAll && isOfRanking)) {
            throw new SearchError(
                    ErrorCode.PROP_NOT_FOUND,
                    "Property `" + name + "` not loaded nor in pipeline",
                    "Property not loaded nor in pipeline: `" + name + "`");
        }
        read.add(name);
    }

    private static String property(String argument) {
        return argument.startsWith("@") ? argument.substring(1) : argument;
    }

    /** Returns the LOAD step that precedes those of the request, and declares the columns that they do not. */
    List<String> declaration() {
        List<String> list = new ArrayList<>(List.of("@" + FieldLoader.KEY, "AS", IDENTITY));
        if (!hasLoad || read.contains(FieldLoader.KEY)) {
            list.add("@" + FieldLoader.KEY);
        }
        for (String name : scoreColumns().keySet()) {
            if (!loadedPaths.containsKey(name) || read.contains(name)) {
                list.addAll(List.of("@" + NO_FIELD, "AS", name));
            }
        }
        list.addAll(0, List.of("LOAD", Integer.toString(list.size())));
        return list;
    }

    /** Returns the rows of the documents in their order. It leaves out those that a timeout kept from being loaded. */
    List<ShardRows.Document> rows(List<Scores> documents, Map<String, Map<String, Datum>> loadedByKey) {
        Map<String, Score> columns = scoreColumns();
        List<ShardRows.Document> rows = new ArrayList<>();
        for (Scores scores : documents) {
            Map<String, Datum> loaded = loadedByKey.get(scores.document().key());
            if (loaded != null) {
                Map<String, Datum> fields = new LinkedHashMap<>(loaded);
                fields.remove(IDENTITY);
                columns.forEach((name, score) -> put(fields, name, score, scores));
                rows.add(new ShardRows.Document(fields, List.of(), 0));
            }
        }
        return rows;
    }

    /** As in Redis, a loaded field of the same name hides the text score, and the other scores hide the field. */
    private static void put(Map<String, Datum> fields, String name, Score score, Scores scores) {
        Double value = switch (score) {
            case TEXT -> fields.containsKey(name) ? null : scores.text();
            case VECTOR -> scores.vector();
            case FUSED -> Double.valueOf(scores.fused());
        };
        if (value != null) {
            fields.put(name, Datum.of(value.doubleValue()));
        }
    }

    private Map<String, Score> scoreColumns() {
        Map<String, Score> columns = new LinkedHashMap<>();
        boolean isRenamed = scoresByAlias.containsValue(Score.FUSED);
        if (read.contains(SCORE) || (!hasLoad && !isRenamed)) {
            columns.put(SCORE, Score.FUSED);
        }
        columns.putAll(scoresByAlias);
        loadedPaths.forEach((name, path) -> {
            boolean isDefault = !isRenamed && (path.equals(SCORE) || name.equals(SCORE));
            Score score = scoresByAlias.getOrDefault(path, isDefault ? Score.FUSED : null);
            if (score != null) {
                columns.putIfAbsent(name, score);
            }
        });
        return columns;
    }
}
