package io.clusterjar.runtime.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.crypto.spec.PBEParameterSpec;

/**
 * PKCS12 stores that derive their keys from the password in one iteration.
 *
 * <p>Lettuce and Redisson open their stores for every connection. With the JDK's 10,000 iterations, that blocks their
 * event loops long enough for commands to time out on a slow machine. The iterations protect nothing here, because the
 * password is the constant {@link KeyRing#STORE_PASSWORD}.
 */
final class TemporaryKeyStores {
    /**
     * A store with one arbitrary certificate, which {@code keytool -importcert -alias template} wrote with the system
     * properties {@code keystore.pkcs12.macIterationCount} and {@code keystore.pkcs12.certPbeIterationCount} set to 1.
     * The JDK keeps the counts of a loaded store, and has no other way to set them for one store only.
     */
    private static final String TEMPLATE = """
            MIICoAIBAzCCAksGCSqGSIb3DQEHAaCCAjwEggI4MIICNDCCAjAGCSqGSIb3DQEHBqCCAiEwggIdAgEAMIICFgYJKoZIhvcNAQcBMGUG
            CSqGSIb3DQEFDTBYMDcGCSqGSIb3DQEFDDAqBBT+jPaAywjLlSPydKLWAabWJiMBMQIBAQIBIDAMBggqhkiG9w0CCQUAMB0GCWCGSAFl
            AwQBKgQQhKpfws94BuMOF1q8GybOP4CCAaAsjzq7tg/NsOMB0EIBBwnYCgWFQqndQZFBRYJqMbcC1PMzg/LTmdfbwjpf5eBmuDhT74sU
            g7sXPkcTrii4+9/XfC0Bw7+I0qEx8XMW6EYbB4C+H8k/bNolTub4oBCdYqvCa8/MODlqzdbyCCNcYOTAB3Zt4fQQ0/xy1Oi1xa7nPiZf
            7TZR8r/l62DLEjFNu6vXeE2O9HeeLpIZZAFmv7N/AkQIese4kkwRsLfoF13cq3M1uoQb7zRHzYt4wSkSe1IAeh5635QppWQW8qjfpvpo
            2UGUCLV8FelygVCb7IF6GpE2wZv7EJHO48TpmN6iNSfUl/yY5NJjzFjhu+Ot3zdrj0nL9U0MCC/bddzzB4SqrWjV1XJnYLtCzE8Sgls/
            Zw0nZRQ1ByniKYpPmulmjefv2fHkZGSoTE0gl4yjof+7NmZcQlsoIVzPBZV/ZMthEAFhcnAhBeAgoGjI3Q1Vwaf7ZSl3e4n3IaJ3HVuJ
            nnbCTr2exgQxt3IoDnCluqAouT9b+XWuMA6NG6scu70GkqrJOIUr+wok+h/jpdbBDrPJhzBMMDEwDQYJYIZIAWUDBAIBBQAEIGDHat+t
            W5fs6mmrR6RUUFIRn/pMBB+E0aw99isqBFvHBBQMmCxLtUSuqWpXHFYpUjERGs/qawIBAQ==
            """;

    private static final int SALT_BYTES = 20;

    private TemporaryKeyStores() {}

    static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        if (isOfTheJdk(store)) {
            store.load(new ByteArrayInputStream(Base64.getMimeDecoder().decode(TEMPLATE)), password());
            store.deleteEntry("template");
        } else {
            store.load(null, null);
        }
        return store;
    }

    static void setKey(KeyStore store, String alias, PrivateKey key, X509Certificate[] chain)
            throws GeneralSecurityException {
        // An entry rejects a key whose algorithm has another name in the certificate, as RSASSA-PSS can.
        boolean fitsAnEntry = key.getAlgorithm().equals(chain[0].getPublicKey().getAlgorithm());
        if (isOfTheJdk(store) && fitsAnEntry) {
            PBEParameterSpec oneIteration = new PBEParameterSpec(new byte[SALT_BYTES], 1);
            store.setEntry(
                    alias,
                    new KeyStore.PrivateKeyEntry(key, chain),
                    new KeyStore.PasswordProtection(password(), "PBEWithHmacSHA256AndAES_256", oneIteration));
        } else {
            store.setKeyEntry(alias, key, password(), chain);
        }
    }

    /** Another provider, such as Bouncy Castle, can reject these parameters. It keeps its defaults. */
    private static boolean isOfTheJdk(KeyStore store) {
        return store.getProvider().getName().equals("SUN");
    }

    private static char[] password() {
        return KeyRing.STORE_PASSWORD.toCharArray();
    }
}
