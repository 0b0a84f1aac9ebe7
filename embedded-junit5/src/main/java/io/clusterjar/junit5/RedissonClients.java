package io.clusterjar.junit5;

import io.clusterjar.Tls;
import io.clusterjar.frameworks.recovery.RedissonRecovery;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.BaseConfig;
import org.redisson.config.Config;
import org.redisson.config.SentinelServersConfig;
import org.redisson.config.SslVerificationMode;

/** Creates Redisson clients. */
final class RedissonClients implements ClientLibrary {
    /** The response timeout. Redisson does not retry a command that may have been executed. */
    private static final int TIMEOUT_MS = 2_000;

    private static final int CONNECT_TIMEOUT_MS = 2_000;
    private static final int SCAN_INTERVAL_MS = 200;
    private static final int ATTEMPTS = 8;
    private static final int THREADS = 2;
    private static final int CONNECTIONS = 8;
    private static final long SHUTDOWN_SECONDS = 2;

    @Override
    public Client create(ClientRequest request) {
        Config config = new Config();
        config.setThreads(THREADS);
        config.setNettyThreads(THREADS);
        String[] urls = request.addresses().stream()
                .map(address -> (request.tls() == null ? "redis://" : "rediss://") + address.address())
                .toArray(String[]::new);
        if (request.cluster()) {
            configure(config.useClusterServers(), request)
                    .setScanInterval(SCAN_INTERVAL_MS)
                    .setMasterConnectionMinimumIdleSize(1)
                    .setMasterConnectionPoolSize(CONNECTIONS)
                    .setSlaveConnectionMinimumIdleSize(1)
                    .setSlaveConnectionPoolSize(CONNECTIONS)
                    .setSubscriptionConnectionMinimumIdleSize(1)
                    .setSubscriptionConnectionPoolSize(CONNECTIONS)
                    .addNodeAddress(urls);
        } else if (request.usesSentinel()) {
            SentinelServersConfig servers = config.useSentinelServers();
            if (request.sentinelLogin().user() != null) {
                servers.setSentinelUsername(request.sentinelLogin().user());
            }
            if (!request.sentinelLogin().password().isEmpty()) {
                servers.setSentinelPassword(request.sentinelLogin().password());
            }
            configure(servers, request)
                    .setMasterName(request.master())
                    .setScanInterval(SCAN_INTERVAL_MS)
                    .setCheckSentinelsList(urls.length > 1) // The check requires two sentinels.
                    .setMasterConnectionMinimumIdleSize(1)
                    .setMasterConnectionPoolSize(CONNECTIONS)
                    .setSlaveConnectionMinimumIdleSize(1)
                    .setSlaveConnectionPoolSize(CONNECTIONS)
                    .setSubscriptionConnectionMinimumIdleSize(1)
                    .setSubscriptionConnectionPoolSize(CONNECTIONS)
                    .addSentinelAddress(urls);
        } else {
            configure(config.useSingleServer(), request)
                    .setConnectionMinimumIdleSize(1)
                    .setConnectionPoolSize(CONNECTIONS)
                    .setAddress(urls[0]);
        }
        RedissonClient client = Redisson.create(config);
        return new Client(
                client,
                () -> client.shutdown(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS),
                new RedissonRecovery(client, request.deployment()));
    }

    private static URL url(Path file) {
        try {
            return file.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("file=" + file + " cannot be converted to a URL", e);
        }
    }

    @SuppressWarnings("deprecation") // Redisson 3 lacks the replacements.
    private static <T extends BaseConfig<T>> T configure(T servers, ClientRequest request) {
        servers.setTimeout(TIMEOUT_MS).setConnectTimeout(CONNECT_TIMEOUT_MS).setRetryAttempts(ATTEMPTS);
        if (request.login().user() != null) {
            servers.setUsername(request.login().user());
        }
        if (!request.login().password().isEmpty()) {
            servers.setPassword(request.login().password());
        }
        Tls tls = request.tls();
        if (tls != null) {
            String password = tls.storePassword();
            servers.setSslTruststore(url(tls.trustStore()))
                    .setSslTruststorePassword(password)
                    .setSslKeystore(url(tls.keyStore()))
                    .setSslKeystorePassword(password);
        }
        if (!request.verifiesHostName()) {
            servers.setSslVerificationMode(SslVerificationMode.CA_ONLY);
        }
        return servers;
    }
}
