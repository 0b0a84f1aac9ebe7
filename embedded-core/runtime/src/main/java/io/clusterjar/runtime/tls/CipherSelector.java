package io.clusterjar.runtime.tls;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Selects the JVM's cipher suites from an OpenSSL cipher list. Supports names, keywords such as {@code ECDHE+AESGCM}
 * and {@code DEFAULT}, and exclusion with {@code !}.
 */
final class CipherSelector {
    private static final Pattern SEPARATOR = Pattern.compile("[:, ]+");
    private static final List<String> ALL_KEYWORDS = List.of("DEFAULT", "ALL", "HIGH", "COMPLEMENTOFDEFAULT");
    private static final String WITH = "_WITH_";

    private final List<String> available;

    CipherSelector(String[] available) {
        this.available = List.of(available);
    }

    /**
     * Selects suites for TLS 1.2 and older.
     *
     * @throws IllegalArgumentException if none matches
     */
    List<String> selectTls12(String cipherList) {
        Set<String> chosen = new LinkedHashSet<>();
        for (String token : SEPARATOR.split(cipherList.strip())) {
            if (token.startsWith("!") || token.startsWith("-")) {
                chosen.removeIf(suite -> matches(token.substring(1), suite));
            } else if (!token.startsWith("@") && !token.startsWith("+")) { // these two only change the order
                available.stream()
                        .filter(suite -> suite.contains(WITH) && matches(token, suite))
                        .forEach(chosen::add);
            }
        }
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("Failed to configure ciphers: " + cipherList);
        }
        return List.copyOf(chosen);
    }

    /**
     * Selects suites for TLS 1.3.
     *
     * @throws IllegalArgumentException if one is unknown
     */
    List<String> selectTls13(String cipherList) {
        List<String> chosen = new ArrayList<>();
        for (String token : SEPARATOR.split(cipherList.strip())) {
            if (!available.contains(token) || token.contains(WITH)) {
                throw new IllegalArgumentException("Failed to configure ciphersuites: " + cipherList);
            }
            chosen.add(token);
        }
        return chosen;
    }

    /** Returns all TLS 1.3 suites, or all others. */
    List<String> all(boolean tls13) {
        return available.stream().filter(suite -> tls13 != suite.contains(WITH)).toList();
    }

    private static boolean matches(String token, String suite) {
        String upper = token.toUpperCase(Locale.ROOT);
        String name = openSslName(suite);
        if (ALL_KEYWORDS.contains(upper) || upper.equals(name) || upper.equals(suite)) {
            return true;
        }
        if (upper.contains("-") || upper.contains("_")) {
            return false; // the full name of a different suite
        }
        List<String> parts = List.of(name.split("-"));
        for (String part : upper.split("\\+")) {
            boolean has = part.equals("AESGCM")
                    ? name.contains("AES") && parts.contains("GCM")
                    : parts.contains(part) || part.equals("AES") && name.contains("AES");
            if (!has) {
                return false;
            }
        }
        return true;
    }

    /** Converts a name such as {@code TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256} to {@code ECDHE-RSA-AES128-GCM-SHA256}. */
    private static String openSslName(String suite) {
        int with = suite.indexOf(WITH);
        if (with < 0) {
            return suite;
        }
        String exchange = suite.substring("TLS_".length(), with);
        String cipher = suite.substring(with + WITH.length())
                .replace("AES_", "AES")
                .replace("_CBC", "")
                .replace("POLY1305_SHA256", "POLY1305");
        return ((exchange.equals("RSA") ? "" : exchange + "-") + cipher).replace('_', '-');
    }
}
