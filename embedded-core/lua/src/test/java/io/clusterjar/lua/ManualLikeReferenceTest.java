package io.clusterjar.lua;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.lua.value.Latin1;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the rules of the Lua manual, written as programs in {@code manual.programs}, with the reference Lua. */
class ManualLikeReferenceTest {
    private static final String MARK = "\n== ";
    /** Enough for the programs that recurse until the stack overflows. */
    private static final int INSTRUCTIONS = 1_000_000;

    static Stream<Arguments> rules() throws IOException {
        try (InputStream in = ManualLikeReferenceTest.class.getResourceAsStream("manual.programs")) {
            String all = Latin1.text(in.readAllBytes());
            return Stream.of(all.substring(all.indexOf(MARK) + MARK.length()).split(MARK))
                    .map(rule -> Arguments.of(
                            rule.substring(0, rule.indexOf('\n')), rule.substring(rule.indexOf('\n') + 1)));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rules")
    void shouldFollowLuaManual(String rule, String program) {
        List<String> source = List.of(RandomProgram.PRELUDE + program);
        String expected = ProgramComparison.normalise(
                new ReferenceLua(INSTRUCTIONS).run(source).get(0));
        String actual = ProgramComparison.normalise(LuaProgram.runner(ReferenceLua.CALLERS, INSTRUCTIONS)
                .run(source)
                .get(0));
        assertThat(expected).as(rule).doesNotContain("error: ").isNotEqualTo(LuaRunner.TOO_LONG);
        assertThat(actual).as(rule).isEqualTo(expected);
    }
}
