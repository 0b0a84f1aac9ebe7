package io.clusterjar.search.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.testing.Tier;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the recordings of FT.AGGREGATE do not cover: further operands and formats, the limits, and random input. */
class ExpressionTest {
    private static final Map<String, Datum> ROW = Map.of(
            "n", Datum.of(7.5),
            "s", Datum.of("Blue Fox"),
            "a.b", Datum.of(2),
            "all", new Datum.Matches(Datum.of("one"), "[\"one\",\"two\"]"),
            "big", Datum.of("x".repeat(Expression.MAX_STRING_BYTES)));

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            1 + 2; 3
            @n- 1; 6.5
            2 - -1; 3
            1 + 2 * 3 ^ 2 % 4 - 1 < 3 && 1; 1
            @a\\.b * .5; 1
            0 && @absent || 1; 1
            0/0 + 1; -nan
            abs(@s) + 1; nan
            2^63; 9.22337203685e+18
            100000000000.5; 100000000000
            log2(2^29); 29
            upper(@all); ONE
            @s > 1; Error converting string 'Blue Fox' to number
            substr(@s, 5, -1); Fox
            substr(@s, -99, 2); Bl
            contains('aabaabaaab', 'aabaa'); 2
            format('50%'); Bad format string!
            geodistance('0 0', 0, 1); 111226.3
            geodistance(1, 2); Invalid geo string
            year(1e300) == NULL; 1
            timefmt(-1); 1969-12-31T23:59:59Z
            timefmt(1672531200, '%G %V %U %W %u %w %-d %l %^b %Q'); 2022 52 01 00 7 0 1 12 JAN %Q
            timefmt(86400, '%c %D %r'); Fri Jan  2 00:00:00 1970 01/02/70 12:00:00 AM
            parsetime('thu, 29 FEBRUARY 24 1:45 pm', '%a, %d %b %y %I:%M %p'); 1709214300
            parsetime('20240229T134507Z', '%Y%m%dT%H%M%S%z'); 1709214307
            parsetime('2024 060', '%Y %j'); 1709164800
            parsetime('1709214307', '%s'); 1709214307
            parsetime('2024-13-01', '%F') == NULL; 1
            parsetime('2024 09 4', '%Y %U %w'); 1709769600
            parsetime('2024 09 Thu', '%Y %W %a'); 1709164800
            parsetime('2024 09 7', '%Y %W %u'); 1709424000
            parsetime('2023 00 0', '%Y %W %w'); 1672531200
            parsetime('2024 09', '%Y %U'); 1703980800
            parsetime('2024 09 4', '%G %V %u'); -2209075200
            parsetime('1924-03-01', '%C%y-%m-%d'); -1446508800
            parsetime('2024 060 05', '%Y %j %d'); 1707091200
            parsetime('2024 03 060', '%4Y %m %j'); 1711670400
            parsetime('7', '%w') == NULL; 1
            timefmt(0, '%^P %3N 5%1'); am %3N 5%1
            timefmt(0, '%6Y'); timefmt supports no field width, flag # or combination of flags
            timefmt(0, '%-^b'); timefmt supports no field width, flag # or combination of flags
            +inf; inf
            -inf < @n && @n < +inf; 1
            1 - -inf; inf
            (+inf) + (-inf); -nan
            inf; Unknown symbol 'inf'
            +info; Syntax error at offset 4 near 'o'
            split('1,2') == 1; 0
            split('1,2') > 1; Error converting string '[1,2]' to number
            case(exists(@absent), @absent, 'none'); none
            case(@n > 7 && @s == 'Blue Fox', case(0, 1, 2), 3); 2
            case(-1, 'a', 'b'); a
            case(NULL, 'a', 'b'); b
            case(1, 2); Function 'case' expects 3 arguments, but got 2
            'open; Syntax error at offset 0 near 'open'
            """)
    void shouldEvaluate(String source, String expected) {
        assertThat(outcome(source)).isEqualTo(expected);
    }

    @Test
    void shouldListPropertiesInOrderOfFirstUse() {
        assertThat(Expression.parse("@b + abs(@a) * @b").properties()).containsExactly("b", "a");
    }

    @Test
    void shouldDistinguishAnAbsentPropertyFromOtherFailures() {
        assertThatThrownBy(() -> Expression.parse("@absent > 1").evaluate(ROW::get))
                .isInstanceOfSatisfying(
                        ExpressionException.class,
                        e -> assertThat(e.isMissingProperty()).isTrue());
        assertThatThrownBy(() -> Expression.parse("@s + 1").evaluate(ROW::get))
                .isInstanceOfSatisfying(
                        ExpressionException.class,
                        e -> assertThat(e.isMissingProperty()).isFalse());
    }

    @Test
    void shouldEvaluateAChainOfTheGreatestLength() {
        String longest = "10" + "*1".repeat(Expression.MAX_LENGTH_BYTES / 2 - 1);

        assertThat(outcome(longest)).isEqualTo("10");
        assertThat(outcome(longest + "1")).isEqualTo("The expression is longer than the limit of 65536 bytes");
    }

    @ParameterizedTest
    @CsvSource({"(,)", "abs(,)", "!,''", "1^,''"})
    void shouldLimitDepth(String open, String close) {
        String deepest = open.repeat(Expression.MAX_DEPTH) + "1" + close.repeat(Expression.MAX_DEPTH);

        assertThat(outcome(deepest)).isEqualTo("1");
        assertThat(outcome(open + deepest + close)).isEqualTo("The expression is nested deeper than the limit of 128");
    }

    @Test
    void shouldLimitTheSizeOfStrings() {
        assertThat(outcome("strlen(format('%s', @big))")).isEqualTo("1048576");
        assertThat(outcome("format('%s.', @big)")).endsWith("longer than the limit of 1048576 bytes");
        assertThat(outcome("timefmt(0, format('%%c%s', substr(@big, 2, -1)))")).contains("longer than the limit");
    }

    @Test
    void shouldLimitTheWorkForOneRow() {
        assertThat(outcome("0" + "+strlen(@big)".repeat(152))).isEqualTo("159383552");
        assertThat(outcome("0" + "+strlen(@big)".repeat(153)))
                .isEqualTo("The expression exceeds the limit of 10000000 steps");
    }

    @Test
    void shouldEvaluateOrRefuseRandomInput() {
        Random random = new Random(1);
        int evaluated = 0;
        int rounds = Tier.select(2_000, 20_000);
        for (int i = 0; i < rounds; i++) {
            StringBuilder source = new StringBuilder(generate(random, 3));
            if (i % 2 == 0) {
                source.setCharAt(
                        random.nextInt(source.length()), (char) random.nextInt(random.nextBoolean() ? 64 : 256));
            }
            try {
                assertThat(Expression.parse(source.toString())
                                .evaluate(ROW::get)
                                .text())
                        .isNotNull();
                evaluated++;
            } catch (CommandError | ExpressionException refusal) {
                assertThat(refusal.getMessage()).isNotEmpty();
            } catch (RuntimeException crash) {
                throw new AssertionError(source.toString(), crash);
            }
        }
        assertThat(evaluated).isBetween(rounds / 10, rounds * 9 / 10);
    }

    private static String generate(Random random, int depth) {
        List<String> atoms = List.of(
                "0", "-1", "1e16", "-9e15", "1e999", ".5", "@n", "@s", "@all", "@absent", "NULL", "''", "'1,2'",
                "'99'");
        return switch (random.nextInt(depth == 0 ? 2 : 6)) {
            case 0 -> atoms.get(random.nextInt(atoms.size()));
            case 1 -> "'%" + (char) ('A' + random.nextInt(58)) + "'";
            case 2 ->
                "(" + generate(random, depth - 1) + pick(random, Operator.values()).symbol + generate(random, depth - 1)
                        + ")";
            default ->
                pick(random, Function.values()) + "(" + generate(random, depth - 1)
                        + ("," + generate(random, 0)).repeat(random.nextInt(3) == 0 ? 1 + random.nextInt(3) : 0) + ")";
        };
    }

    private static <T> T pick(Random random, T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String outcome(String source) {
        try {
            return Expression.parse(source).evaluate(ROW::get).text();
        } catch (CommandError | ExpressionException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
