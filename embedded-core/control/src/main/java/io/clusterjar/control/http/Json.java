package io.clusterjar.control.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Quoting;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Function;

/** Writes records as JSON. Enum constants are in kebab case, durations as {@code 15s} and instants in ISO-8601. */
public final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .registerModule(new SimpleModule()
                    .addSerializer(Enum.class, asText(value -> name((Enum<?>) value)))
                    .addSerializer(Duration.class, asText(value -> Durations.cli((Duration) value)))
                    .addSerializer(Instant.class, asText(Object::toString)));
    private static final ObjectMapper WITHOUT_NULLS =
            MAPPER.copy().setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

    private Json() {}

    /** Returns a value as one line of JSON. */
    public static String write(Object value) {
        return write(MAPPER, value);
    }

    /** Returns a value as a tree. */
    public static JsonNode tree(Object value) {
        return MAPPER.valueToTree(value);
    }

    /** Returns the name of an enum constant in JSON: {@code POWER_LOSS} is {@code power-loss}. */
    public static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the line {@code clusterjar api METHOD PATH BODY}. Null fields of the body are left out. */
    public static String cli(String method, String path, Object body) {
        return Quoting.cli("api", method, path, write(WITHOUT_NULLS, body));
    }

    private static String write(ObjectMapper mapper, Object value) {
        try {
            return mapper.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new AssertionError("Cannot write " + value.getClass().getName() + " as JSON", e);
        }
    }

    private static JsonSerializer<Object> asText(Function<Object, String> text) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
                out.writeString(text.apply(value));
            }
        };
    }
}
