package io.clusterjar.search.index;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The codes with which errors begin in Search 8.8. Each lists patterns for the beginnings of its errors in Search 8.0,
 * and the first match wins. Other errors are the same in both versions, or exist only here.
 */
@SuppressWarnings("ImmutableEnumChecker") // Pattern is immutable.
enum ErrorCode {
    INDEX_NOT_FOUND("Index not found", "Unknown index name", "Alias does not belong"),
    INDEX_EXISTS("(Index|Alias) already exists", "Property `.*` already exists in schema"),
    ALIAS_CONFLICT("Alias conflicts"),
    ARG_UNRECOGNIZED("Unknown argument"),
    EXPR(
            "Syntax error at offset \\d+ near '.*'$",
            "Unknown (symbol|function name) '",
            "Function '",
            "Missing \\(or badly formatted\\) value"),
    SYNTAX(
            "Syntax error",
            "Unknown [fF]ield",
            "Expected a [A-Z]+ field",
            "Invalid value \\(",
            "Invalid GeoFilter",
            "Invalid numeric range",
            "Use `INDEXEMPTY`",
            "'ismissing' requires",
            "Invalid EF_RUNTIME"),
    PROP_NOT_FOUND("Property not loaded", "Property `.*` not loaded", "Property is not present", "No such property"),
    VALUE_NOT_FOUND("Could not find the value"),
    PARAM_NOT_FOUND("Parameter not found"),
    REDUCER_NOT_FOUND("No such reducer"),
    ATTR_BAD("No such field$", "Not a tag field", "Count accepts"),
    ADD_ARGS(
            "Invalid (language$|score$|rule type)",
            "Parameters must be specified",
            "Multiple PARAMS",
            "Duplicate parameter"),
    QUERY_BAD(
            "No such (language|scorer)",
            "Duplicate field in schema",
            "Matcher Format",
            "Error parsing vector similarity query",
            "field does not support phonetics",
            "HIGHLIGHT/SUMMARIZE is not",
            "Cannot use HIGHLIGHT",
            "LOAD cannot be applied",
            "`COLLECT` is unavailable",
            "Invalid JSONPath"),
    LIMIT_OVER(
            "(LIMIT|OFFSET|LIMIT offset|LIMIT count) exceeds maximum",
            "The `offset` of the LIMIT",
            "INDEX_CURSOR_LIMIT of",
            "Number of worker threads",
            "Schema is limited"),
    OPTION_INVALID("Invalid (option|attribute)"),
    OPTION_BAD("Not modifiable at runtime"),
    VALUE_BAD(
            "Invalid (ON_TIMEOUT|ON_OOM|default scorer) value",
            "Default dialect version",
            "Invalid value was given",
            "Could not convert value to a number",
            "[A-Z/]+ fields can only contain"),
    FIELD_DUP("Distance field was specified twice", "Property `.*` specified more than once"),
    HYBRID_ATTR_NON_HYBRID("hybrid query attributes"),
    HYBRID_POLICY_BAD("invalid hybrid policy"),
    ADHOC_BATCH_SIZE_IRRELEVANT("'batch size' is irrelevant"),
    ADHOC_EF_RUNTIME_IRRELEVANT("'EF_RUNTIME' is irrelevant"),
    RANGE_ATTR_NON_RANGE("range query attributes"),
    NUMERIC_VALUE_INVALID("Invalid numeric value"),
    GEO_COORDINATES_INVALID("Invalid geo coordinates"),
    JSON_TYPE_INVALID("Invalid JSON type"),
    VECTOR_BLOB_SIZE_MISMATCH("Could not add vector with blob size"),
    VECTOR_LEN_BAD("Invalid vector length"),
    TIMEOUT("Timeout limit was reached"),
    OOM("Not enough memory available"),
    PARSE_ARGS(
            "Bad (arguments for|SORTBY|lower range|upper range|number of arguments|format string)",
            "Missing (arguments|mandatory|required)",
            "MISSING ASC or DESC",
            "Need (an )?argument for",
            "(AS|DIALECT|FILTER|GEOFILTER|LIMIT|PHONETIC|SEPARATOR|TIMEOUT) (requires|needs) ",
            "(LOAD|RETURN) path AS name",
            "[A-Z_]+ is not supported on FT\\.",
            "option `.*` is mutually exclusive",
            "EXPLAINSCORE must be",
            "Multiple SORTBY",
            "Expected (an argument|\\d+ parameters)",
            "Could not convert argument",
            "Value is outside",
            "No schema found",
            "Fields arguments are missing",
            "Field `",
            "Invalid (field type|geo string|resolution|type |argument for)",
            "Tag separator",
            "Unknown (distance unit|format specifier)",
            "Not enough arguments for format",
            "Percentage must be",
            "Sample size too large",
            "to_number: ");

    private static final String PREFIX = "SEARCH_";

    private record Rewording(Pattern older, String replacement) {
        Rewording(String older, String replacement) {
            this(Pattern.compile(older, Pattern.DOTALL), replacement);
        }
    }

    /** The errors whose words have also changed. The first match wins. */
    private static final List<Rewording> REWORDINGS = List.of(
            new Rewording("No such index (.*)", "Index not found: $1"),
            new Rewording("(.*): no such index", "Index not found: $1"),
            new Rewording("No such parameter (.*)", "Parameter not found $1"),
            new Rewording("Property (`.*`) not loaded nor in pipeline", "Property not loaded nor in pipeline: $1"),
            new Rewording(
                    "(Error parsing vector similarity parameters): ('.*' is irrelevant for) 'ADHOC_BF' policy",
                    "$2 the selected policy ($1)"),
            new Rewording(
                    "(Error parsing vector similarity parameters): "
                            + "(Invalid option|Invalid value was given|invalid hybrid .*|\\w+ query attributes .*)",
                    "$2 ($1)"));

    private final Pattern beginnings;

    ErrorCode(String... beginnings) {
        this.beginnings = Pattern.compile(String.join("|", beginnings), Pattern.DOTALL);
    }

    /** Returns an error of Search 8.0 as Search 8.8 words it. An error that has its code already stays as it is. */
    static String reword(String older) {
        for (ErrorCode code : values()) {
            if (older.startsWith(PREFIX + code.name() + " ")) {
                return older;
            }
        }
        String text = changeWords(older);
        for (ErrorCode code : values()) {
            if (code.beginnings.matcher(text).lookingAt()) {
                return PREFIX + code.name() + " " + text;
            }
        }
        return older;
    }

    private static String changeWords(String text) {
        for (Rewording rewording : REWORDINGS) {
            Matcher matcher = rewording.older().matcher(text);
            if (matcher.matches()) {
                return matcher.replaceFirst(rewording.replacement());
            }
        }
        return text;
    }
}
