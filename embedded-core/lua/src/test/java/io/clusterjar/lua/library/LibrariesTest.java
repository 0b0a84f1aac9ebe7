package io.clusterjar.lua.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers library behaviour and resource limits without a redis-server. */
class LibrariesTest {
    private static final int DEEP = 7_000;

    private final LuaTable json = JsonLibrary.open();
    private final LuaTable messages = MessagePackLibrary.open();

    private static LuaString text(String text) {
        return LuaString.of(Latin1.bytes(text));
    }

    private static @Nullable Object first(Object function, @Nullable Object... arguments) {
        return DirectCall.call(function, arguments)[0];
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[1,\"two\",false,null]",
                "{\"a\":[{\"b\":1.5}]}",
                "{}",
                "-0.1",
                "1e+100",
                "\"\\u0000\\n\\/\\\"\"",
            })
    void shouldRoundTripJson(String text) {
        Object value = first(json.get("decode"), text(text));
        assertThat(first(json.get("encode"), value)).hasToString(text);
    }

    @ParameterizedTest
    @CsvSource({"255, 000000ff", "-1, ffffffff", "4294967296, 00000000", "2147483648.5, 80000000"})
    void shouldOperateOnTheLowestBits(double number, String digits) {
        assertThat(first(BitLibrary.open().get("tohex"), number)).hasToString(digits);
    }

    @Test
    void shouldKeepSettingsInTheirInstance() {
        LuaTable other = (LuaTable) first(json.get("new"));
        DirectCall.call(other.get("encode_number_precision"), 3.0);
        assertThat(first(other.get("encode"), 3.14159)).hasToString("3.14");
        assertThat(first(json.get("encode"), 3.14159)).hasToString("3.14159");
    }

    @Test
    void shouldNestToConfiguredDepthWithoutUsingJavaStack() {
        DirectCall.call(json.get("decode_max_depth"), (double) DEEP);
        DirectCall.call(json.get("encode_max_depth"), (double) DEEP);
        LuaString nested = text("[".repeat(DEEP) + "1" + "]".repeat(DEEP));
        assertThat(first(json.get("encode"), first(json.get("decode"), nested))).isEqualTo(nested);
        assertThatThrownBy(() -> DirectCall.call(json.get("decode"), text("[".repeat(DEEP + 1))))
                .isInstanceOf(LuaError.class)
                .hasMessage("Found too many nested data structures (7001) at character 7001");
        assertThat(first(messages.get("unpack"), text("\u0091".repeat(3_900) + "\u0001")))
                .isInstanceOf(LuaTable.class);
        assertThatThrownBy(() -> DirectCall.call(messages.get("unpack"), text("\u0091".repeat(DEEP) + "\u0001")))
                .isInstanceOf(LuaError.class)
                .hasMessageStartingWith("stack overflow");
    }

    @Test
    void shouldCheckMemoryBeforeAllocating() {
        LuaString large = LuaString.of(new byte[1 << 20]);
        DirectCall call = new DirectCall(3 << 20, text("c0c0c0c0"), large, large, large, large);
        assertThatThrownBy(() -> call.run(StructLibrary.open().get("pack"))).hasMessage("not enough memory");
        DirectCall packing = new DirectCall(3 << 20, large, large, large, large);
        assertThatThrownBy(() -> packing.run(messages.get("pack"))).hasMessage("not enough memory");
        DirectCall encoding = new DirectCall(3 << 20, large);
        assertThatThrownBy(() -> encoding.run(json.get("encode"))).hasMessage("not enough memory");
        DirectCall decoding = new DirectCall(1 << 18, text("[" + "[],".repeat(20_000) + "1]"));
        assertThatThrownBy(() -> decoding.run(json.get("decode"))).hasMessage("not enough memory");
        DirectCall unpacking =
                new DirectCall(1 << 18, text("\u00dd\u00ff\u00ff\u00ff\u00ff" + "\u0090".repeat(20_000)));
        assertThatThrownBy(() -> unpacking.run(messages.get("unpack"))).hasMessage("not enough memory");
    }

    @Test
    void shouldCountStepsOfLongOperations() {
        DirectCall call = new DirectCall(Long.MAX_VALUE, text("[" + "1,".repeat(20_000) + "1]"));
        LuaTable table = (LuaTable) call.run(json.get("decode"))[0];
        assertThat(call.steps()).isGreaterThan(20_000);
        DirectCall encoding = new DirectCall(Long.MAX_VALUE, table);
        encoding.run(json.get("encode"));
        assertThat(encoding.steps()).isGreaterThan(20_000);
        DirectCall size = new DirectCall(Long.MAX_VALUE, text(" ".repeat(20_000)));
        size.run(StructLibrary.open().get("size"));
        assertThat(size.steps()).isGreaterThan(19_000);
    }
}
