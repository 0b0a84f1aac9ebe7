package io.clusterjar.cli.support;

import static java.util.Objects.requireNonNull;

import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the durations of options. Picocli adds the option's name to the error message. */
public final class DurationConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        try {
            return Durations.parse(null, requireNonNull(text, "text"));
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
