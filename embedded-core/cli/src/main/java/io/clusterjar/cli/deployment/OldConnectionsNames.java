package io.clusterjar.cli.deployment;

import io.clusterjar.OldConnections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The values of {@code --old-connections}, for parsing, help and completion. */
final class OldConnectionsNames implements ITypeConverter<OldConnections>, Iterable<String> {
    private static final List<String> NAMES = Stream.of(OldConnections.values())
            .map(value -> normalize(value.name()))
            .toList();

    @Override
    public OldConnections convert(String text) {
        int index = NAMES.indexOf(normalize(text));
        if (index < 0) {
            throw new TypeConversionException("'" + text + "' is not one of " + NAMES);
        }
        return OldConnections.values()[index];
    }

    @Override
    public Iterator<String> iterator() {
        return NAMES.iterator();
    }

    private static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
