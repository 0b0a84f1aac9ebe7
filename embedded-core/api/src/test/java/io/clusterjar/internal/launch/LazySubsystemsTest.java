package io.clusterjar.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the first failover test of a JVM does not pay for the subsystems that it does not use. */
class LazySubsystemsTest {
    private static final String ENGINE = "io.clusterjar.engine.";

    /** See "Lambdas on the start path" in CONTRIBUTING.md. */
    private static final int MAX_ENGINE_LAMBDAS = 12;

    /** The classes that only their first use may load. */
    private static final List<Pattern> LAZY = List.of(
            // Lua, except for the two classes that ScriptingService initializes in advance
            Pattern.compile("io\\.clusterjar\\.lua\\.(?!value\\.(LuaString|Latin1)$).*"),
            inEngine("scripting\\.(?!ScriptingService).*"),
            // The command groups that the test does not use
            inEngine("command\\.(array|bitmap|generic|geo|hash|hyperloglog|list|set|stream|zset)\\..*"),
            inEngine("(admin\\.(ServerCommands|EngineInfo)|cluster\\.ClusterCommands|pubsub\\.PubSubCommands)"),
            inEngine("store\\.(List|Set|SortedSet|Stream|Array)Value"),
            inEngine("sentinel\\.(?!monitor\\.SentinelTrace).*"),
            inEngine("(proxy|fixture|cluster\\.migration|persistence\\.offheap)\\..*"),
            inEngine("persistence\\.aof\\.AofLoader"),
            inEngine("command\\.(Help|CommandCatalogue\\$\\w+)"),
            inEngine("introspection\\.(?!CommandCommands?$|CommandDocs$).*"),
            inEngine("config\\.(ParameterChanges|RedisConfParser|ConfigRewriter)"));

    private static Pattern inEngine(String regex) {
        return Pattern.compile(Pattern.quote(ENGINE) + regex);
    }

    @Tag("slow")
    @Test
    void shouldNotLoadUnusedSubsystemsWhenAClusterFailsOver() throws Exception {
        List<String> loaded = loadedClasses();

        assertThat(loaded).contains(ENGINE + "cluster.election.VoteRequest", ENGINE + "command.string.StringCommands");
        for (Pattern lazy : LAZY) {
            assertThat(loaded.stream().filter(lazy.asMatchPredicate()))
                    .as("loaded classes that match %s", lazy)
                    .isEmpty();
        }
        assertThat(loaded).as("the log names lambdas").anyMatch(name -> name.contains("$$Lambda"));
        assertThat(loaded.stream().filter(name -> name.startsWith(ENGINE) && name.contains("$$Lambda")))
                .as("lambdas that the engine links")
                .hasSizeLessThanOrEqualTo(MAX_ENGINE_LAMBDAS);
    }

    private static List<String> loadedClasses() throws IOException, InterruptedException {
        // With one processor, the preloader does not run.
        List<String> options =
                List.of("-XX:ActiveProcessorCount=1", "-XX:TieredStopAtLevel=1", "-Xlog:class+load:stdout:none");
        Process process = OtherJvm.start(System.getProperty("java.home"), options, StartupClassesTest.Program.class);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().map(line -> line.split(" ", 2)[0]).toList();
    }
}
