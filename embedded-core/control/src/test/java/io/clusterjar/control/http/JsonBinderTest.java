package io.clusterjar.control.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterjar.control.session.ApiException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonBinderTest {
    enum Mode {
        POWER_LOSS
    }

    record Inner(int count) {}

    record Body(
            @Nullable String text,
            @Nullable Boolean flag,
            @Nullable Long id,
            @Nullable Double rate,
            @Nullable Duration delay,
            @Nullable Mode mode,
            @Nullable List<String> names,
            @Nullable Map<String, Double> weights,
            @Nullable Inner inner) {}

    @Test
    void shouldReadWhatJsonWritesWhenEveryTypeIsUsed() {
        Body body = new Body(
                "<b>\"\n",
                true,
                Long.MIN_VALUE,
                0.5,
                Duration.ofMillis(1500),
                Mode.POWER_LOSS,
                List.of("a"),
                Map.of("a", 2.0),
                new Inner(Integer.MAX_VALUE));

        assertThat(Json.write(body)).contains("\"1500ms\"", "\"power-loss\"");
        assertThat(JsonBinder.bind(Json.write(body) + "\r\n", Body.class)).isEqualTo(body);
        assertThat(JsonBinder.bind("", Body.class)).isEqualTo(JsonBinder.bind("{\"text\":null}", Body.class));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'inner':{'count':1,'x':1}}     | unknown-field   | inner.x
            {'text':null,'text':'b'}        | duplicate-field | text
            {'weights':{'a':1,'a':1}}       | duplicate-field | weights.a
            {'inner':{}}                    | missing-field   | inner.count
            {'inner':{'count':null}}        | missing-field   | inner.count
            {'text':1}                      | wrong-type      | text
            {'flag':'true'}                 | wrong-type      | flag
            {'id':1.0}                      | wrong-type      | id
            {'rate':'1'}                    | wrong-type      | rate
            {'delay':5}                     | wrong-type      | delay
            {'names':'a'}                   | wrong-type      | names
            {'names':['a',null]}            | wrong-type      | names[1]
            null                            | wrong-type      |
            {'inner':{'count':2147483648}}  | invalid-value   | inner.count
            {'id':9223372036854775808}      | invalid-value   | id
            {'rate':1e999}                  | invalid-value   | rate
            {'delay':'-1s'}                 | invalid-value   | delay
            {'mode':'POWER_LOSS'}           | invalid-value   | mode
            {'names':['a'                   | malformed-json  | names[0]
            {'rate':NaN}                    | malformed-json  | rate
            {'id':0x1}                      | malformed-json  | id
            {'names':['a'}                  | malformed-json  | names[0]
            {'text':                        | malformed-json  | text
            {} {}                           | malformed-json  |
            """)
    void shouldNameFieldWhenBodyIsInvalid(String body, String code, String field) {
        ApiException error = refusal(body);

        assertThat(error.status()).isEqualTo(400);
        assertThat(error.code()).isEqualTo(code);
        assertThat(error.field()).isEqualTo(field);
        assertThat(error.getMessage()).doesNotContain("Feature");
    }

    @Test
    void shouldStateTheLimitWhenANumberIsTooLong() {
        assertThat(refusal("{'id':" + "1".repeat(101) + "}")).hasMessageEndingWith("exceeds the maximum allowed (100)");
    }

    @Test
    void shouldSayFieldWhenJacksonSaysProperty() {
        assertThat(refusal("{text:1}")).hasMessageEndingWith("was expecting double-quote to start field name");
    }

    @Test
    void shouldRefuseWhenNestingOrSizeExceedsLimit() {
        String atLimit = "{'names':[" + "'',".repeat(JsonBinder.MAX_ELEMENTS - 1) + "''";

        assertThat(JsonBinder.bind((atLimit + "]}").replace('\'', '"'), Body.class)
                        .names())
                .hasSize(JsonBinder.MAX_ELEMENTS);
        assertThat(refusal(atLimit + ",'']}")).hasMessageContaining("names has more than");
        assertThat(refusal("{'names':" + "[".repeat(500_000)).field()).isEqualTo("names[0]");
        assertThat(refusal("{'id':" + "9".repeat(JsonBinder.MAX_NUMBER_CHARS + 1) + "}")
                        .field())
                .isEqualTo("id");
    }

    private static ApiException refusal(String body) {
        return catchThrowableOfType(ApiException.class, () -> JsonBinder.bind(body.replace('\'', '"'), Body.class));
    }
}
