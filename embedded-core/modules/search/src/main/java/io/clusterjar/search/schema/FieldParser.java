package io.clusterjar.search.schema;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.json.path.JsonPath;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.text.Terms;
import io.clusterjar.search.vector.VectorOptions;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses one field of a schema. An argument that is not one of its options is left as the name of the next field. */
final class FieldParser {
    private static final Set<String> MATCHERS = Set.of("dm:en", "dm:fr", "dm:pt", "dm:es");

    private final Schema schema;
    private final Arguments in;
    private final Set<FieldOption> options = EnumSet.noneOf(FieldOption.class);
    private double weight = 1;
    private String separator = "";
    private @Nullable VectorOptions vector;

    /** @param schema the schema with the fields before this one */
    FieldParser(Schema schema, Arguments in) {
        this.schema = schema;
        this.in = in;
    }

    Field parse() {
        String identifier = in.next("SCHEMA");
        String name = in.accept("AS") ? in.nextOr("AS requires an argument") : identifier;
        if (schema.field(name) != null) {
            throw new SearchError(ErrorCode.QUERY_BAD, "Duplicate field in schema - " + name);
        }
        FieldType type = readType(name);
        switch (type) {
            case TEXT -> readTextOptions();
            case TAG -> readTagOptions();
            case VECTOR -> readVectorOptions();
            case GEOSHAPE -> readShapeOptions();
            case NUMERIC, GEO -> accept(FieldOption.INDEXMISSING);
        }
        if (type != FieldType.VECTOR) {
            readSortOptions(type);
        }
        if (options.contains(FieldOption.NOINDEX) && options.contains(FieldOption.INDEXMISSING)) {
            throw new SearchError(
                    ErrorCode.PARSE_ARGS,
                    "Field `" + name + "` cannot be defined with both `NOINDEX` and `INDEXMISSING`");
        }
        return new Field(
                schema.fields().size(),
                identifier,
                name,
                type,
                Collections.unmodifiableSet(options),
                weight,
                separator,
                mask(type),
                vector,
                schema.onJson() ? compile(identifier, name) : null);
    }

    private FieldType readType(String name) {
        if (!in.hasNext()) {
            throw new SearchError(ErrorCode.PARSE_ARGS, "Field `" + name + "` does not have a type");
        }
        for (FieldType type : FieldType.values()) {
            if (in.accept(type.name())) {
                return type;
            }
        }
        throw new SearchError(ErrorCode.PARSE_ARGS, "Invalid field type for field `" + name + "`");
    }

    private void readTextOptions() {
        while (true) {
            if (in.accept("WEIGHT")) {
                weight = in.nextDouble("weight");
            } else if (accept(FieldOption.PHONETIC)) {
                checkMatcher(in.nextOr("PHONETIC requires an argument"));
            } else if (!accept(FieldOption.NOSTEM) && !acceptStringOption()) {
                return;
            }
        }
    }

    private static void checkMatcher(String matcher) {
        if (!MATCHERS.contains(Terms.lowerCase(matcher))) {
            throw new SearchError(
                    ErrorCode.QUERY_BAD,
                    "Matcher Format: <2 chars algorithm>:<2 chars language>. Support algorithms: double"
                            + " metaphone (dm). Supported languages: English (en), French (fr), Portuguese (pt) and"
                            + " Spanish (es)");
        }
    }

    private void readTagOptions() {
        separator = schema.onJson() ? "" : ",";
        while (true) {
            if (in.accept("SEPARATOR")) {
                separator = in.nextOr("SEPARATOR requires an argument");
                if (separator.length() != 1) {
                    // The unexpanded %s is in Redis' message.
                    throw new SearchError(
                            ErrorCode.PARSE_ARGS, "Tag separator must be a single character. Got `%s`" + separator);
                }
            } else if (!accept(FieldOption.CASESENSITIVE) && !acceptStringOption()) {
                return;
            }
        }
    }

    private boolean acceptStringOption() {
        return accept(FieldOption.WITHSUFFIXTRIE) || accept(FieldOption.INDEXEMPTY) || accept(FieldOption.INDEXMISSING);
    }

    private void readVectorOptions() {
        vector = VectorOptions.parse(in.rest(), 0);
        in.skip(vector.argumentCount());
        accept(FieldOption.INDEXMISSING);
    }

    private void readShapeOptions() {
        if (!in.accept("SPHERICAL")) {
            accept(FieldOption.FLAT);
        }
        accept(FieldOption.INDEXMISSING);
    }

    private void readSortOptions(FieldType type) {
        while (true) {
            if (accept(FieldOption.SORTABLE)) {
                boolean keepsCase =
                        schema.onJson() || type == FieldType.NUMERIC || options.contains(FieldOption.CASESENSITIVE);
                if (in.accept("UNF") || keepsCase) {
                    options.add(FieldOption.UNF);
                }
            } else if (!accept(FieldOption.NOINDEX)) {
                return;
            }
        }
    }

    private boolean accept(FieldOption option) {
        boolean found = in.accept(option.name());
        if (found) {
            options.add(option);
        }
        return found;
    }

    private FieldMask mask(FieldType type) {
        if (type != FieldType.TEXT || options.contains(FieldOption.NOINDEX)) {
            return FieldMask.NONE;
        }
        if (schema.textFieldCount() == FieldMask.CAPACITY) {
            throw new SearchError(ErrorCode.LIMIT_OVER, "Schema is limited to " + FieldMask.CAPACITY + " TEXT fields");
        }
        return FieldMask.of(schema.textFieldCount());
    }

    private JsonPath compile(String path, String name) {
        try {
            return JsonPath.compile(path);
        } catch (CommandError _) {
            throw new SearchError(
                    ErrorCode.QUERY_BAD,
                    "Invalid JSONPath '" + path + "' in attribute '" + name + "' in index '" + schema.name() + "'");
        }
    }
}
