package io.clusterjar.runtime.tls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the JVM's cipher suites by the rules of an OpenSSL cipher list. */
final class CipherSelector {
    private static final Pattern SEPARATOR = Pattern.compile("[:,; ]+");
    private static final String WITH = "_WITH_";

    private final List<String> available;

    CipherSelector(String[] available) {
        this.available = List.of(available);
    }

    /**
     * Selects suites for TLS 1.2 and older.
     *
     * @throws IllegalArgumentException if none matches, or if a restriction is unknown
     */
    List<String> selectTls12(String cipherList) {
        List<String> candidates = new ArrayList<>(all(false));
        List<String> chosen = new ArrayList<>();
        String rules = cipherList.strip().replaceFirst("^DEFAULT", "ALL:!COMPLEMENTOFDEFAULT:!eNULL:");
        for (String token :
                SEPARATOR.splitAsStream(rules).filter(word -> !word.isEmpty()).toList()) {
            char operator = token.charAt(0);
            List<String> words = List.of(token.replaceFirst("^[!+-]", "").split("\\+", -1));
            if (operator == '@'
                    ? !token.matches("@STRENGTH|@SECLEVEL=[012]")
                    : (operator == '!' || operator == '-') && !words.stream().allMatch(CipherKeywords::isKnown)) {
                throw new IllegalArgumentException(
                        "Failed to configure ciphers: " + cipherList + ". clusterjar cannot apply " + token);
            }
            List<String> matched = (operator == '+' ? chosen : candidates)
                    .stream()
                            .filter(suite -> words.stream().allMatch(word -> CipherKeywords.matches(word, suite)))
                            .toList();
            if (token.equals("@STRENGTH")) {
                chosen.sort(Comparator.comparing(suite -> suite.contains("_AES_128_")));
            } else if (operator == '!' || operator == '-' || operator == '+') {
                chosen.removeAll(matched);
            }
            if (operator == '!') {
                candidates.removeAll(matched);
            } else if (operator != '-') {
                matched.stream().filter(suite -> !chosen.contains(suite)).forEach(chosen::add);
            }
        }
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("Failed to configure ciphers: " + cipherList);
        }
        return List.copyOf(chosen);
    }

    /**
     * Selects suites for TLS 1.3. Like OpenSSL, it skips unknown names.
     *
     * @throws IllegalArgumentException if none remains
     */
    List<String> selectTls13(String cipherList) {
        List<String> chosen = Stream.of(cipherList.split(":", -1))
                .map(String::strip)
                .filter(all(true)::contains)
                .distinct()
                .toList();
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("Failed to configure ciphersuites: " + cipherList);
        }
        return chosen;
    }

    /** Returns all TLS 1.3 suites, or all others. */
    List<String> all(boolean tls13) {
        return available.stream()
                .filter(suite -> tls13 != suite.contains(WITH) && !suite.endsWith("_SCSV"))
                .toList();
    }
}
