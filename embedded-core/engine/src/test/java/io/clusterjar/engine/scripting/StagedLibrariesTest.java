package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.core.EngineFixture;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Allocated;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests function libraries that are loaded alongside the current data, as with {@code repl-diskless-load swapdb}. */
class StagedLibrariesTest {
    private final EngineFixture fixture = new EngineFixture();
    private final FunctionLibraries libraries = fixture.engine().dataset().libraries();

    @BeforeEach
    void loadOne() {
        new ScriptingService(
                fixture.engine().env(),
                fixture.engine().dataset(),
                fixture.engine().execution(),
                fixture.engine().conditions(),
                fixture.engine().commands(),
                fixture.engine().blockedClients(),
                fixture.engine().nestedCalls());
        assertThat(call("FUNCTION", "LOAD", library("a", "f", "old"))).isEqualTo("$1\r\na\r\n");
    }

    private String call(String... args) {
        byte[][] bytes = Stream.of(args).map(Bytes::latin1).toArray(byte[][]::new);
        return Bytes.text(fixture.engine().inProcessCalls().execute(0, Args.of(bytes)));
    }

    private static String library(String name, String function, String result) {
        return "#!lua name=" + name + "\nredis.register_function('" + function + "', function() return '" + result
                + "' end)";
    }

    @Test
    void shouldReplaceCurrentLibrariesWhenLoadCompletes() {
        FunctionLibraries staged = libraries.emptyCopy();
        staged.put(Bytes.latin1(library("b", "f", "new")));
        assertThat(call("FCALL", "f", "0")).isEqualTo("$3\r\nold\r\n");

        libraries.replaceWith(staged);
        assertThat(call("FCALL", "f", "0")).isEqualTo("$3\r\nnew\r\n");
        assertThat(call("FUNCTION", "DELETE", "a")).isEqualTo("-ERR Library not found\r\n");
        assertThat(call("FUNCTION", "DELETE", "b")).isEqualTo("+OK\r\n");
    }

    /** Measures allocation instead of time, because rebuilding an index allocates for every library. */
    @Tag("slow")
    @Test
    void shouldAllocateNoMorePerChangeWhenThereAreManyLibraries() {
        for (FunctionLibraries target : List.of(libraries, libraries.emptyCopy())) {
            long first = Allocated.bytes(() -> change(target, 0, 100));
            change(target, 100, 1500);
            assertThat(Allocated.bytes(() -> change(target, 1500, 1600))).isLessThan(2 * first);
        }
    }

    private void change(FunctionLibraries target, int from, int to) {
        for (int i = from; i < to; i++) {
            target.put(Bytes.latin1(library("l" + i, "f" + i, "x")));
            assertThat(call("FUNCTION", "LOAD", library("b", "g", "new"))).isEqualTo("$1\r\nb\r\n");
            assertThat(call("FCALL", "g", "0")).isEqualTo("$3\r\nnew\r\n");
            assertThat(call("FUNCTION", "DELETE", "b")).isEqualTo("+OK\r\n");
        }
    }

    @Test
    void shouldKeepFunctionWhenItMovesToALibraryThatIsReplacedFirst() {
        FunctionLibraries staged = libraries.emptyCopy();
        staged.put(Bytes.latin1(library("b", "f", "moved")));
        staged.put(Bytes.latin1(library("a", "g", "new")));
        for (FunctionLibraries.Library library : staged.all()) {
            libraries.put(((FunctionLibrary) library).name(), library);
        }

        assertThat(call("FCALL", "f", "0")).isEqualTo("$5\r\nmoved\r\n");
        assertThat(libraries.functionCount()).isEqualTo(2);
        assertThat(libraries.sizeBytes()).isEqualTo(staged.sizeBytes());
    }

    @Test
    void shouldHaveNoEffectWhenLoadIsAborted() {
        FunctionLibraries staged = libraries.emptyCopy();
        staged.put(Bytes.latin1(library("a", "f", "new")));
        staged.put(Bytes.latin1(library("b", "g", "new")));
        assertThatThrownBy(() -> staged.put(Bytes.latin1(library("c", "g", "new"))))
                .hasMessage("Function g already exists");

        assertThat(call("FUNCTION", "LOAD", library("b", "h", "later"))).isEqualTo("$1\r\nb\r\n");
        assertThat(call("FCALL", "f", "0")).isEqualTo("$3\r\nold\r\n");
        assertThat(call("FCALL", "g", "0")).isEqualTo("-ERR Function not found\r\n");
        assertThat(call("FCALL", "h", "0")).isEqualTo("$5\r\nlater\r\n");
    }
}
