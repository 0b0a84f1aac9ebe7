package io.clusterjar.search.expression;

import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** The functions of expressions, with the numbers of arguments that they accept. */
enum Function {
    EXISTS(1, 1),
    CASE(3, 3),
    ABS(1, 1),
    CEIL(1, 1),
    FLOOR(1, 1),
    SQRT(1, 1),
    LOG(1, 1),
    LOG2(1, 1),
    EXP(1, 1),
    TO_NUMBER(1, 1),
    GEODISTANCE(2, 4),
    TO_STR(1, 1),
    UPPER(1, 1),
    LOWER(1, 1),
    STRLEN(1, 1),
    SUBSTR(3, 3),
    STARTSWITH(2, 2),
    CONTAINS(2, 2),
    FORMAT(1, 65535),
    SPLIT(1, 3),
    MATCHED_TERMS(0, 1),
    TIMEFMT(1, 2),
    PARSETIME(2, 2),
    MINUTE(1, 1),
    HOUR(1, 1),
    DAY(1, 1),
    MONTH(1, 1),
    YEAR(1, 1),
    DAYOFWEEK(1, 1),
    DAYOFMONTH(1, 1),
    DAYOFYEAR(1, 1),
    MONTHOFYEAR(1, 1);

    private final int minArguments;
    private final int maxArguments;

    Function(int minArguments, int maxArguments) {
        this.minArguments = minArguments;
        this.maxArguments = maxArguments;
    }

    static Function resolve(String name, int argumentCount) {
        for (Function function : values()) {
            if (function.name().equalsIgnoreCase(name)) {
                function.checkArgumentCount(argumentCount);
                return function;
            }
        }
        throw new SearchError(ErrorCode.EXPR, "Unknown function name '" + name + "'");
    }

    private void checkArgumentCount(int count) {
        if (count < minArguments || count > maxArguments) {
            String expected = minArguments == maxArguments
                    ? Integer.toString(minArguments)
                    : "between " + minArguments + " and " + maxArguments;
            throw new SearchError(
                    ErrorCode.EXPR, "Function '" + label() + "' expects " + expected + " arguments, but got " + count);
        }
    }

    private String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    Datum apply(List<Datum> args, Expression.Scope scope) {
        Datum first = args.isEmpty() ? Datum.NULL : args.get(0);
        return switch (this) {
            case EXISTS -> Datum.of(!(first instanceof Datum.Null));
            case CASE -> throw new IllegalStateException("case() evaluates its arguments lazily");
            case ABS -> NumericFunctions.apply(first, Math::abs);
            case CEIL -> NumericFunctions.apply(first, Math::ceil);
            case FLOOR -> NumericFunctions.apply(first, Math::floor);
            case SQRT -> NumericFunctions.apply(first, Math::sqrt);
            case LOG -> NumericFunctions.apply(first, StrictMath::log);
            case LOG2 -> NumericFunctions.apply(first, NumericFunctions::log2);
            case EXP -> NumericFunctions.apply(first, StrictMath::exp);
            case TO_NUMBER -> NumericFunctions.toNumber(first);
            case GEODISTANCE -> NumericFunctions.geoDistance(args);
            case TO_STR -> Datum.of(first.text());
            case UPPER -> StringFunctions.shiftLetters(first, 'a', 'A');
            case LOWER -> StringFunctions.shiftLetters(first, 'A', 'a');
            case STRLEN -> Datum.of(string(args, 0).length());
            case SUBSTR -> substring(args);
            case STARTSWITH -> Datum.of(string(args, 0).startsWith(string(args, 1)));
            case CONTAINS -> Datum.of(StringFunctions.occurrences(string(args, 0), string(args, 1)));
            case FORMAT -> StringFunctions.format(string(args, 0), args.subList(1, args.size()));
            case SPLIT -> StringFunctions.split(string(args, 0), stringOr(args, 1, ","), stringOr(args, 2, " "));
            case MATCHED_TERMS -> StringFunctions.firstTerms(scope.matchedTerms(), first);
            case TIMEFMT -> timeText(first, stringOr(args, 1, "%FT%TZ"));
            case PARSETIME -> TimeParser.parse(string(args, 0), string(args, 1));
            case MINUTE -> Timestamps.start(first, time -> time.truncatedTo(ChronoUnit.MINUTES));
            case HOUR -> Timestamps.start(first, time -> time.truncatedTo(ChronoUnit.HOURS));
            case DAY -> Timestamps.start(first, time -> time.truncatedTo(ChronoUnit.DAYS));
            case MONTH ->
                Timestamps.start(
                        first, time -> time.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1));
            case YEAR -> Timestamps.part(first, time -> time.getYear());
            case DAYOFWEEK -> Timestamps.part(first, Timestamps::daysSinceSunday);
            case DAYOFMONTH -> Timestamps.part(first, time -> time.getDayOfMonth());
            case DAYOFYEAR -> Timestamps.part(first, time -> time.getDayOfYear() - 1);
            case MONTHOFYEAR -> Timestamps.part(first, time -> time.getMonthValue() - 1);
        };
    }

    private static Datum timeText(Datum timestamp, String pattern) {
        return Timestamps.toTime(timestamp)
                .map(time -> Datum.of(TimeFormatter.format(time, pattern)))
                .orElse(Datum.NULL);
    }

    private Datum substring(List<Datum> args) {
        if (!(args.get(0) instanceof Datum.Text text)) {
            throw new ExpressionException(ErrorCode.PARSE_ARGS, "Invalid type for substr. Expected string");
        }
        return Datum.of(StringFunctions.substring(text.value(), integer(args, 1), integer(args, 2)));
    }

    private int integer(List<Datum> args, int index) {
        if (args.get(index) instanceof Datum.Num number) {
            return (int) number.value();
        }
        throw invalidType(args, index, "VALIDATE_ARG__TYPE(v, RSValue_Number)");
    }

    private String stringOr(List<Datum> args, int index, String absent) {
        return index < args.size() ? string(args, index) : absent;
    }

    private String string(List<Datum> args, int index) {
        if (args.get(index) instanceof Datum.Text text) {
            return text.value();
        }
        throw invalidType(args, index, "VALIDATE_ARG__STRING(v, 0)");
    }

    private ExpressionException invalidType(List<Datum> args, int index, String check) {
        int type = switch (args.get(index)) {
            case Datum.Num _ -> 1;
            case Datum.Text _ -> 3;
            case Datum.Null _ -> 4;
            case Datum.Items _, Datum.Fields _, Datum.Matches _ -> 6;
        };
        return new ExpressionException(
                ErrorCode.PARSE_ARGS,
                "Invalid type (" + type + ") for argument " + index + " in function '" + label() + "'. " + check
                        + " was false.");
    }
}
