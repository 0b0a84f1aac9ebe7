package io.clusterjar.agent.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import java.io.IOException;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the same cases in the simulation and on real servers. */
@Tag("slow")
class TransactionsLikeRealServersTest {
    public static class Player implements Application {
        @Override
        public void start(Instance instance) throws SQLException {
            new SqlCase(instance.properties().get("case"))
                    .check(instance.properties().get("url"));
        }
    }

    @TestFactory
    Stream<DynamicTest> shouldFollowTheRealServerOrFail() throws IOException {
        ApplicationWorkload player = ApplicationWorkload.of(Player.class);
        return Stream.concat(
                simulate("postgresql", player.property("url", JdbcService.POSTGRESQL)),
                simulate("mysql", player.property("url", JdbcService.MYSQL)));
    }

    private static Stream<DynamicTest> simulate(String server, ApplicationWorkload player) throws IOException {
        return SqlCase.load(server).stream()
                .map(each -> DynamicTest.dynamicTest(
                        server + ": " + each.title(),
                        () -> assertThat(Refusals.of(player.property("case", each.text())))
                                .hasSize(Math.min(1, each.differences()))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql"})
    void shouldExpectWhatTheRealServerAnswers(String name) throws Exception {
        try (RealDatabase server = new RealDatabase()) {
            String url = name.equals("mysql") ? server.startMySql() : server.startPostgres();

            assertThat(SqlCase.load(name)).isNotEmpty().allSatisfy(each -> each.check(url));
        }
    }
}
