package io.clusterjar.junit5;

import java.security.CodeSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Inspects the libraries that the user supplies. Each method takes any class of the library. */
final class Libraries {
    private static final Pattern JAR_VERSION = Pattern.compile("-(\\d+\\.\\d[^/]*)\\.jar$");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private Libraries() {}

    static boolean hasClass(Class<?> member, String name) {
        try {
            Class.forName(name, false, member.getClassLoader());
            return true;
        } catch (ClassNotFoundException _) {
            return false;
        }
    }

    /** Returns the message for a feature that needs a newer version of a library. */
    static String requirement(String feature, String library, String minimum, Class<?> member) {
        return feature + " requires " + library + " " + minimum + " or later, but the class path has "
                + describe(library, member);
    }

    /** Returns true if the version is known and older than {@code minimum}. */
    static boolean isOlderThan(String minimum, Class<?> member) {
        return version(member)
                .filter(found -> Arrays.compare(numbers(found), numbers(minimum)) < 0)
                .isPresent();
    }

    private static int[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
    }

    /** Returns the name and the version, such as "Jedis 4.4.8". */
    static String describe(String library, Class<?> member) {
        return library + " " + version(member).orElse("of an unknown version");
    }

    /** Reads the manifest, or else the file name, because not every manifest states the version. */
    private static Optional<String> version(Class<?> member) {
        String declared = member.getPackage().getImplementationVersion();
        if (declared != null) {
            return Optional.of(declared);
        }
        CodeSource source = member.getProtectionDomain().getCodeSource();
        Matcher file = JAR_VERSION.matcher(source == null ? "" : String.valueOf(source.getLocation()));
        return file.find() ? Optional.of(file.group(1)) : Optional.empty();
    }
}
