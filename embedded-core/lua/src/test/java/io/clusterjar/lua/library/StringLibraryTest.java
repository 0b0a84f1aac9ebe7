package io.clusterjar.lua.library;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Covers the stack, memory and time limits of the {@code string} library. */
class StringLibraryTest {
    private final LuaTable library = StringLibrary.open();
    private final LibraryCall call = new LibraryCall();

    private @Nullable Object[] call(String name, @Nullable Object... arguments) {
        return call.invoke(library.get(name), arguments);
    }

    private void assertFails(String message, String name, @Nullable Object... arguments) {
        LuaError error = assertThrows(LuaError.class, () -> call(name, arguments));
        assertEquals(message, error.getMessage());
    }

    private static LuaString text(String text) {
        return LuaString.of(text);
    }

    @Test
    void shouldNotRecursePerPatternItem() {
        int items = 100_000;
        LuaString subject = text("a".repeat(items));
        assertArrayEquals(new Object[] {1.0, (double) items}, call("find", subject, text("a?".repeat(items))));
        assertArrayEquals(new Object[] {1.0, (double) items}, call("find", subject, text("a-".repeat(items) + "$")));
        assertArrayEquals(new Object[] {text("")}, call("match", subject, text("b*".repeat(items))));
    }

    @Test
    void shouldStopPatternThatNeverEnds() {
        call.steps = 1_000_000;
        assertFails("stopped", "find", text("a".repeat(100)), text("a*a*a*a*a*a*a*a*b"));
        assertFails("stopped", "find", text("a".repeat(100)), text("a-a-a-a-a-a-a-a-b"));
        assertFails("stopped", "gsub", text("a".repeat(100)), text("a?".repeat(40) + "b"), text(""));
        assertFails("stopped", "match", text("(".repeat(10_000)), text("%b()"));
    }

    @Test
    void shouldCheckMemoryBeforeAllocating() {
        LuaString part = text("a".repeat(1000));
        call.bytes = 100_000;
        assertEquals(99_000, ((LuaString) call("rep", part, 99.0)[0]).length());
        assertFails("not enough memory", "rep", part, 101.0);
        assertFails("not enough memory", "rep", part, 2e9);
        assertFails("not enough memory", "gsub", part, text("a"), part);
        Object[] parts = new Object[200];
        Arrays.fill(parts, part);
        parts[0] = text("%s".repeat(199));
        assertFails("not enough memory", "format", parts);
    }

    @Test
    void shouldReturnNoMoreValuesThanFitOnTheStackOfLua() {
        LuaString text = text("a".repeat(9000));
        assertEquals(7997, call("byte", text, 1.0, 7997.0).length);
        assertFails("stack overflow (string slice too long)", "byte", text, 1.0, 7998.0);
    }
}
