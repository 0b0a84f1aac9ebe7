package io.clusterjar.search.aggregate;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.expression.Expression;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldOption;
import io.clusterjar.search.schema.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Resolves the properties of a request against a schema: what a shard reads from each document, and in which order
 * a reply shows the columns.
 *
 * <p>Before the first GROUPBY, every step can use sortable fields. GROUPBY and SORTBY also load other fields of the
 * schema. After it, only the columns of the groups exist. {@code LOAD *} makes the fields of a hash visible to
 * expressions, but not those of a JSON value, which it loads as the single column {@code $}.
 */
final class Plan {
    static final String SCORE = "__score";

    private final Schema schema;
    private final Set<String> columns = new LinkedHashSet<>();
    private final Map<String, String> loads = new LinkedHashMap<>();
    private final List<Field> sortables = new ArrayList<>();

    /** The columns that hold the sortable form of a field at the current step. */
    private final Set<String> fromIndex = new LinkedHashSet<>();

    private boolean loadsAll;
    private boolean readsTerms;
    private boolean grouped;

    /** Throws {@link CommandError} if a step uses a property that it cannot see. */
    Plan(AggregateRequest request, Schema schema, List<String> distanceNames) {
        this.schema = schema;
        columns.addAll(distanceNames);
        if (request.addsScores()) {
            columns.add(SCORE);
        }
        for (int position = 0; position < request.steps().size(); position++) {
            resolve(request.steps().get(position), position);
        }
    }

    /** Returns the prefix of the names under which a row carries values until it reaches the LOAD at a position. */
    static String pendingPrefix(int position) {
        return "\0load" + position + ":";
    }

    /** Returns the columns of the last step, without those that only {@code LOAD *} finds. */
    Set<String> columns() {
        return columns;
    }

    /** Returns the fields or paths to read from the key, by column or {@link #pendingPrefix pending} name. */
    Map<String, String> loads() {
        return loads;
    }

    /** Returns the fields whose values come from the index. */
    List<Field> sortables() {
        return sortables;
    }

    boolean loadsAll() {
        return loadsAll;
    }

    boolean isGrouped() {
        return grouped;
    }

    boolean readsTerms() {
        return readsTerms;
    }

    private void resolve(Step step, int position) {
        switch (step) {
            case Step.Load(List<Step.Source> sources) -> {
                requireDocuments();
                for (Step.Source source : sources) {
                    String prefix = fromIndex.remove(source.name()) ? pendingPrefix(position) : "";
                    loads.putIfAbsent(prefix + source.name(), source.path());
                    columns.add(source.name());
                }
            }
            case Step.LoadAll _ -> {
                requireDocuments();
                loadsAll = true;
                if (loadsAllFields()) {
                    fromIndex.forEach(name -> loads.put(pendingPrefix(position) + name, name));
                    fromIndex.clear();
                }
            }
            case Step.Apply(Expression expression, String name) -> {
                resolveExpression(expression);
                columns.add(name);
                fromIndex.remove(name);
            }
            case Step.Filter(Expression expression) -> resolveExpression(expression);
            case Step.Group group -> resolveGroup(group);
            case Step.Arrange arrange -> {
                for (Step.SortKey key : arrange.keys()) {
                    require(
                            key.property(),
                            true,
                            () -> new SearchError(
                                    ErrorCode.PROP_NOT_FOUND,
                                    "Property `" + key.property() + "` not loaded nor in schema"));
                }
            }
        }
    }

    private boolean loadsAllFields() {
        return loadsAll && !schema.onJson();
    }

    private void requireDocuments() {
        if (grouped) {
            throw new SearchError(ErrorCode.QUERY_BAD, "LOAD cannot be applied after projectors or reducers");
        }
    }

    private void resolveExpression(Expression expression) {
        readsTerms |= expression.readsMatchedTerms();
        for (String property : expression.properties()) {
            require(
                    property,
                    loadsAllFields(),
                    () -> new SearchError(
                            ErrorCode.PROP_NOT_FOUND,
                            "Property `" + property + "` not loaded nor in pipeline",
                            "Property not loaded nor in pipeline: `" + property + "`"));
        }
    }

    private void resolveGroup(Step.Group group) {
        Set<String> results = new LinkedHashSet<>();
        for (String key : group.keys()) {
            require(key, true, () -> new SearchError(ErrorCode.PROP_NOT_FOUND, "No such property `" + key + "`"));
            addOnce(results, key);
        }
        for (Reducer reducer : group.reducers()) {
            for (String input : reducer.inputs()) {
                require(
                        input,
                        true,
                        () -> new SearchError(
                                ErrorCode.PROP_NOT_FOUND,
                                "Property is not present in document or pipeline: `" + input + "`"));
            }
            addOnce(results, reducer.name());
        }
        grouped = true;
        columns.clear();
        columns.addAll(results);
    }

    private static void addOnce(Set<String> names, String name) {
        if (!names.add(name)) {
            throw new SearchError(ErrorCode.FIELD_DUP, "Property `" + name + "` specified more than once");
        }
    }

    private void require(String property, boolean mayLoad, Supplier<CommandError> error) {
        if (columns.contains(property)) {
            return;
        }
        Field field = grouped ? null : schema.field(property);
        if (field != null && field.has(FieldOption.SORTABLE) && !loadsAllFields()) {
            sortables.add(field);
            fromIndex.add(property);
        } else if (field != null && mayLoad) {
            loads.put(property, property);
        } else {
            throw error.get();
        }
        columns.add(property);
    }
}
