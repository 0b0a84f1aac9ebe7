package io.clusterjar.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.api.Json;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class TextTest {
    @Test
    void shouldEscapeWhatATerminalInterpretsWhenFormattingALine() {
        String rightToLeftOverride = Character.toString(0x202e);

        assertThat(Text.line("a\u001b[2J\n\r\u009bé" + rightToLeftOverride)).isEqualTo("a\\x1b[2J\\n\\r\\x9bé\\u202e");
        assertThat(Text.lines("a\u0007\r\nb").lines()).containsExactly("a\\x07", "b");
    }

    @Test
    void shouldKeepTheValueWhenJsonIsEscaped() throws IOException {
        JsonNode value = Json.parse("{\"key\":\"é\u009b\\u001b\",\"list\":[1,2.5,true,null,{}]}");

        assertThat(Json.write(value)).matches("[ -~]+");
        assertThat(Json.parse(Json.write(value))).isEqualTo(value);
    }
}
