package io.clusterjar.engine.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandCatalogueTest {
    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void shouldParseEntriesWithEitherLineEnding(String lineEnding) {
        CommandCatalogue catalogue = parse("""
                # comment

                box -2
                box|put-all_x -3 write fast @hash range(2 -1 2 0 RW update)
                  since: 1.0.0
                  summary: Stores (all) values.""".replace("\n", lineEnding));

        CommandSpec spec = catalogue.find("BOX_PUT_ALL_X");
        assertThat(catalogue.specs()).extracting(CommandSpec::name).containsExactly("box", "box|put-all_x");
        assertThat(catalogue.find("BOX").documentation()).isEmpty();
        assertThat(spec.arity()).isEqualTo(-3);
        assertThat(spec.flags()).isEqualTo(CommandFlag.WRITE | CommandFlag.FAST);
        assertThat(spec.categories()).isEqualTo(AclCategory.HASH | AclCategory.WRITE | AclCategory.FAST);
        assertThat(spec.keys()).containsExactly(new KeySpec.Range(2, -1, 2, 0, KeyFlag.RW | KeyFlag.UPDATE));
        assertThat(spec.documentation()).containsExactly("since: 1.0.0", "summary: Stores (all) values.");
    }

    @Test
    void shouldParseEveryKindOfKeySpecification() {
        CommandCatalogue catalogue = parse(
                "a 1 key(1 variable_flags rule=SET) keynum(2 RO) keyword(KEYS -2 -1 1 2 OW) unknown(RM rule=SORT_STORE)");

        assertThat(catalogue.find("A").keys())
                .containsExactly(
                        new KeySpec.Varying(KeySpec.key(1, KeyFlag.VARIABLE_FLAGS), KeyRule.SET),
                        new KeySpec.Counted(2, KeyFlag.RO),
                        new KeySpec.Keyword("KEYS", -2, -1, 1, 2, KeyFlag.OW),
                        new KeySpec.Custom(new KeySpec.Unknown(KeyFlag.RM), KeyRule.SORT_STORE));
    }

    @Test
    void shouldHaveNoSpecificationWhenAHandlerHasNoEntry() {
        CommandDefinition handler = () -> "GET";

        assertThat(handler.spec(parse("set -3"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "a x",
                "a 1 nope",
                "a 1 @nope",
                "a 1 nope(1)",
                "a 1 key(1 nope)",
                "a 1 key(1 RO",
                "a 1 )",
                "a 1 key(1 rule=NOPE)"
            })
    void shouldNameTheCommandWhenAnEntryIsMalformed(String entry) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(entry)).withMessageEndingWith("command=a");
    }

    @Test
    void shouldRejectEntriesWithTheSameHandlerId() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("a|b 1\na-b 1"))
                .withMessageContaining("handler=A_B");
    }

    @Test
    void shouldNameEveryFlagAfterItsConstant() throws ReflectiveOperationException {
        assertNames(CommandFlag.class, CommandFlag.NAMES);
        assertNames(KeyFlag.class, KeyFlag.NAMES);
        assertNames(AclCategory.class, AclCategory.NAMES);
    }

    private static void assertNames(Class<?> constants, List<String> names) throws ReflectiveOperationException {
        assertThat(constants.getFields())
                .filteredOn(field -> field.getType() == int.class)
                .hasSameSizeAs(names);
        for (int i = 0; i < names.size(); i++) {
            assertThat(constants.getField(names.get(i).toUpperCase(Locale.ROOT)).getInt(null))
                    .isEqualTo(1 << i);
        }
    }

    private static CommandCatalogue parse(String text) {
        return new CommandCatalogue(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
