package io.clusterjar.engine.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SentinelCommandTest {
    @Test
    void shouldHaveAHandlerForEverySentinelEntryOfTheCatalogue() {
        CommandCatalogue catalogue = CommandCatalogue.REDIS_7_2;
        List<CommandSpec> handled = Stream.of(SentinelCommand.values())
                .map(command -> command.spec(catalogue))
                .toList();

        assertThat(catalogue.specs())
                .filteredOn(spec -> spec.name().startsWith("sentinel"))
                .isNotEmpty()
                .isSubsetOf(handled);
        assertThat(handled).allMatch(spec -> spec.has(CommandFlag.SENTINEL));
    }
}
