package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Manual;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the Java names in the manual's inline code and tables. {@link ManualTest} checks the code blocks. */
class JavaNamesInManualTest {
    /** Words that look like clusterjar's Java API, but belong to another library, a tool or an example. */
    private static final Set<String> FOREIGN = Set.of("""
            ANY_REPLICA BackgroundJobServer CACHE_REDIS_NODES Container CounterTest DiskFree EdgeBackupOld
            EdgeEventsLost Enter Esc ExecStop FILTER_EF F_FULLFSYNC GenericContainer HibernatePropertiesCustomizer
            HostAndPortMapper JedisRedisStorageProvider Ms OutboxDepth RedisCluster.builder RedisClusterContainer
            RedisShardedCluster ReplicationAge ReplicationLinkUp RollingUpdate Testcontainers TlsAdvancedConfiguration
            UnsupportedClassVersionError autoReconnect autoStartup case clearLocalCache clientOptions connect
            disconnectedBehavior execInContainer filterEf ftAggregateIteration ftAggregateIterator ftSearchIteration
            getBindPort getCachedMap getClientOptions getHost getIndexes getInfo getMappedPort getRedisURI isListening
            lock log loseAWrite maintNotificationsConfig matched_terms orElseThrow pauseContainerCmd preStop readFrom
            replica replicationGroup retry rootCertificates sentinelCount sentinelPorts serverDefaultProtocol
            serverPorts setPassword setReadOnly setUseScriptCache set_repl setting shard ssl sslSocketFactory
            tcpKeepAliveIdle testRelease tryAcquire unlock unpauseContainerCmd useSentinelServers useTLS
            withClusterModeEnabled withCommand
            """.split("\\s+"));

    private static PublicApi api;

    /** The spans that are a name or a chain of calls, one per line and without their arguments. */
    private static Manual code;

    @BeforeAll
    static void read() throws IOException {
        api = new PublicApi();
        code = new Manual(Manual.read()
                .inlineCode()
                .text()
                .lines()
                .map(span -> span.replaceAll("\\((?:[^()]|\\([^()]*\\))*\\)", "()"))
                .filter(span -> span.matches("@?[\\w.()]+"))
                .collect(Collectors.joining("\n")));
    }

    @Test
    void shouldShowOnlyPublicMembersWhenTheTypeIsNamed() {
        assertExist(code.find("\\b(?=([A-Z]\\w+\\.\\w+))").stream()
                .filter(name -> {
                    String[] parts = name.split("\\.", 2);
                    return api.hasType(parts[0]) && !api.hasMember(parts[0], parts[1]);
                })
                .toList());
    }

    @Test
    void shouldShowOnlyPublicMethodsWhenACallStartsAtNoForeignType() {
        String calls = code.text()
                .lines()
                .filter(span -> span.matches("[a-z.].*") || api.hasType(span.replaceFirst("\\W.*", "")))
                .collect(Collectors.joining("\n"));

        assertExist(new Manual(calls)
                .find("\\b([a-z]\\w*)\\(").stream()
                        .filter(name -> !api.has(name))
                        .toList());
    }

    @Test
    void shouldShowOnlyAttributesThatEachAnnotationOfTheSectionHas() {
        Manual page = Manual.page("docs/reference/annotations-and-builders.md");
        for (String heading : page.find("(?m)^#+ (.*)\n\nFor \\[?`@")) {
            Manual section = page.section(heading);
            List<String> annotations =
                    new Manual(section.find("(?s)For (.*?)\n\n").get(0)).find("`@(\\w+)`");
            for (String row : section.find("(?m)^\\| `([a-z].*)")) {
                String attribute = row.substring(0, row.indexOf('`'));
                assertThat(annotations)
                        .filteredOn(type -> !(type.endsWith("Sentinel") && row.contains("not for Sentinel")))
                        .allMatch(type -> api.hasMember(type, attribute), "has " + attribute);
            }
        }
    }

    @Test
    void shouldShowOnlyAttributesThatASimulatedApplicationHas() {
        String table = Manual.page("docs/reference/simulated-applications.md")
                .find("(?s)\n\\| Attribute \\|(.*?)\n\n")
                .get(0);
        String firstColumn = String.join("", new Manual(table).find("(?m)^\\|([^|]*)"));

        assertThat(new Manual(firstColumn).find("`(\\w+)`"))
                .allMatch(attribute -> api.hasMember("SimulatedApplication", attribute));
    }

    /** A type, constant or field can belong to a library or a sample, so any use outside of Javadoc counts. */
    @Test
    void shouldShowOnlyTypesAndConstantsThatTheSourcesUse() throws IOException {
        Set<String> unused = new HashSet<>(
                code.find("\\b(?!CLUSTERJAR_)([A-Z][a-z]\\w*|[A-Z]+_[A-Z0-9_]+|[a-z]+[A-Z]\\w*\\b(?!\\())"));
        unused.removeIf(api::has);
        for (Path src : Repository.sourceDirectories()) {
            for (Path file : Repository.javaFiles(src)) {
                for (String line : Files.readAllLines(file)) {
                    if (!line.stripLeading().startsWith("*") && !line.contains("/**")) {
                        for (var words = new StringTokenizer(line, " .,;:()<>[]{}@\"="); words.hasMoreTokens(); ) {
                            unused.remove(words.nextToken());
                        }
                    }
                }
            }
        }

        assertExist(List.copyOf(unused));
    }

    private static void assertExist(List<String> missing) {
        assertThat(missing.stream().filter(name -> !FOREIGN.contains(name)).sorted())
                .as("names in the manual that clusterjar lacks; add a name of another library to FOREIGN")
                .isEmpty();
    }
}
