package io.clusterjar.runtime.tls;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The keywords of an OpenSSL cipher list, for the JVM's names of the suites up to TLS 1.2. */
final class CipherKeywords {
    private static final String NONE = "(?!)";
    private static final String RSA_EXCHANGE = "TLS_RSA_WITH.*";
    private static final String WEAK = ".*_(NULL|RC4|DES|3DES|DES40)_.*";

    /** Each keyword with a pattern for its suites. A keyword for algorithms that the JVM lacks selects nothing. */
    private static final Map<String, Pattern> KEYWORDS = table(
            "ALL",
            "(?!.*_NULL_).*",
            "HIGH",
            "(?!" + WEAK + ").*",
            "MEDIUM",
            ".*_(RC4|3DES)_.*",
            "COMPLEMENTOFDEFAULT",
            "(?!.*_NULL_)(.*_anon_.*|" + WEAK + ")",
            "COMPLEMENTOFALL eNULL NULL",
            ".*_NULL_.*",
            "aNULL",
            ".*_anon_.*",
            "ADH",
            "..._DH_anon_.*",
            "AECDH",
            "..._ECDH_anon_.*",
            "kRSA RSA",
            RSA_EXCHANGE,
            "aRSA",
            "..._(RSA|DHE_RSA|ECDHE_RSA)_WITH.*",
            "kDHE kEDH DH",
            "..._(DHE_|DH_anon).*",
            "DHE EDH",
            "..._DHE_.*",
            "kECDHE kEECDH ECDH",
            "..._(ECDHE_|ECDH_anon).*",
            "ECDHE EECDH",
            "..._ECDHE_.*",
            "aDSS DSS",
            ".*_DSS_.*",
            "aECDSA ECDSA",
            ".*_ECDSA_.*",
            "AES",
            ".*_AES_.*",
            "AES128",
            ".*_AES_128_.*",
            "AES256",
            ".*_AES_256_.*",
            "AESGCM",
            ".*_GCM_.*",
            "CHACHA20",
            ".*_CHACHA20_.*",
            "CBC",
            ".*_AES_..._CBC_.*",
            "3DES",
            ".*_3DES_.*",
            "DES",
            ".*_DES(40)?_.*",
            "RC4",
            ".*_RC4_.*",
            "MD5",
            ".*_MD5",
            "SHA1 SHA",
            ".*_SHA",
            "SHA256",
            ".*_CBC_SHA256",
            "SHA384",
            ".*_CBC_SHA384",
            "TLSv1.2",
            ".*_SHA(256|384)",
            "TLSv1 TLSv1.0",
            "..._ECDH.*_SHA",
            "SSLv3",
            "(?!..._ECDH).*_(SHA|MD5)",
            "FIPS",
            ".*_(AES|3DES|NULL)_.*(?<!MD5)",
            "LOW EXP EXPORT EXPORT40 EXPORT56 SSLv2 RC2 IDEA SEED CAMELLIA CAMELLIA128 CAMELLIA256 ARIA ARIA128 ARIA256"
                    + " ARIAGCM AESCCM AESCCM8 PSK kPSK aPSK kRSAPSK kDHEPSK kECDHEPSK SRP kSRP aSRP KRB5 kKRB5 aKRB5 aDH"
                    + " kDHr kDHd kDH aECDH kECDH kECDHr kECDHe FZA aGOST aGOST01 aGOST12 kGOST kGOST18 GOST89 GOST94"
                    + " GOST12 GOST89MAC",
            NONE);

    private CipherKeywords() {}

    private static Map<String, Pattern> table(String... keywordsAndPatterns) {
        Map<String, Pattern> table = new HashMap<>();
        for (int i = 0; i < keywordsAndPatterns.length; i += 2) {
            Pattern suites = Pattern.compile(keywordsAndPatterns[i + 1]);
            Pattern.compile(" ").splitAsStream(keywordsAndPatterns[i]).forEach(keyword -> table.put(keyword, suites));
        }
        return Map.copyOf(table);
    }

    /** Returns true for a keyword, and for what can be the name of a suite. */
    static boolean isKnown(String word) {
        return KEYWORDS.containsKey(word) || word.matches("[A-Z0-9]+([-_][A-Z0-9]+)+");
    }

    /** Returns true if a keyword or a name selects the suite. Like OpenSSL, it does not ignore case. */
    static boolean matches(String word, String suite) {
        Pattern suites = KEYWORDS.get(word);
        return suites != null ? suites.matcher(suite).matches() : word.equals(suite) || word.equals(openSslName(suite));
    }

    /** Converts a name such as {@code TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256} to {@code ECDHE-RSA-AES128-GCM-SHA256}. */
    static String openSslName(String suite) {
        return suite.substring("TLS_".length())
                .replaceFirst("^RSA_WITH_", "")
                .replace("_WITH_", "_")
                .replace("AES_", "AES")
                .replace("_CBC", "")
                .replace("POLY1305_SHA256", "POLY1305")
                .replace('_', '-');
    }
}
