package io.clusterjar.engine.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SentinelCommandTest {
    @ParameterizedTest
    @EnumSource
    void shouldHaveAHandlerForEverySentinelEntryOfTheCatalogue(ServerProfile profile) {
        CommandCatalogue catalogue = CommandCatalogue.of(profile);
        List<CommandSpec> handled = Stream.of(SentinelCommand.values())
                .map(command -> catalogue.find(command.name()))
                .filter(Objects::nonNull)
                .toList();

        assertThat(catalogue.specs())
                .filteredOn(spec -> spec.name().startsWith("sentinel"))
                .isNotEmpty()
                .isSubsetOf(handled);
        assertThat(handled).allMatch(spec -> spec.has(CommandFlag.SENTINEL));
    }
}
