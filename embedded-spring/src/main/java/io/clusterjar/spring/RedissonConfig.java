package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.Tls;
import io.clusterjar.frameworks.ClientAddresses;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.LoadedNames;
import io.clusterjar.frameworks.RedisLibrary;
import io.clusterjar.frameworks.SeedAddress;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/**
 * An {@code org.redisson.config.Config}. It accesses fields, because no public method reads or replaces the server
 * configuration. Redisson 4 has the login and TLS settings both there and in the outer configuration.
 */
final class RedissonConfig {
    /** The interface through which Redisson's starter passes its configuration. */
    static final String CUSTOMIZER = "org.redisson.spring.starter.RedissonAutoConfigurationCustomizer";

    /** Redisson's kinds of server configuration. */
    private enum Mode {
        SINGLE("singleServerConfig", "address"),
        CLUSTER("clusterServersConfig", "nodeAddresses"),
        SENTINEL("sentinelServersConfig", "sentinelAddresses"),
        REPLICATED("replicatedServersConfig", "nodeAddresses"),
        MASTER_SLAVE("masterSlaveServersConfig", "masterAddress");

        private final String field;
        private final String addressField;

        Mode(String field, String addressField) {
            this.field = field;
            this.addressField = addressField;
        }
    }

    private final DirectFieldAccessor config;

    RedissonConfig(Object config) {
        this.config = new DirectFieldAccessor(config);
    }

    /** Makes the client use the deployment. Addresses that already name the deployment are kept. */
    void redirectTo(RedisDeployment deployment, Environment environment) {
        RedisLibrary.REDISSON.requireSupported(config.getWrappedClass());
        ConnectionInfo info = ConnectionInfo.of(deployment);
        Mode own = mode();
        List<String> urls = ClientAddresses.redissonUrls(config.getWrappedInstance());
        ClientCredentials inUrl = urls.isEmpty() ? null : ClientLogin.userIn(urls.getFirst());
        List<SeedAddress> addresses = ClientAddresses.ofRedissonConfig(config.getWrappedInstance());
        boolean reaches = !addresses.isEmpty() && addresses.stream().allMatch(it -> it.belongsTo(deployment));
        Mode mode = own != null && reaches ? own : modeFor(info, own);
        if (mode != own) {
            switchMode(own, mode);
        }
        DirectFieldAccessor servers = servers(mode);
        if (!reaches) {
            addresses = info.entryPoints();
            if (mode == Mode.SENTINEL) {
                String named = (String) servers.getPropertyValue("masterName");
                servers.setPropertyValue("masterName", ConnectionProperties.masterName(deployment, environment, named));
            }
            if (servers.isWritableProperty("natMapper")) { // It maps to production addresses.
                Object defaults = BeanUtils.instantiateClass(servers.getWrappedClass());
                servers.setPropertyValue("natMapper", new DirectFieldAccessor(defaults).getPropertyValue("natMapper"));
            }
        }
        setAddresses(mode, addresses, deployment.usesTls() ? "rediss://" : "redis://");
        setLogin(mode, inUrl, deployment, info);
        if (deployment.usesTls() && !KeptSslBundle.isRequested(environment)) {
            setCertificates(servers, deployment);
        }
    }

    /** Returns false for a single server, or if the configuration names no servers yet. */
    boolean hasReadMode() {
        Mode mode = mode();
        return mode != null && mode != Mode.SINGLE;
    }

    /** Replaces Redisson's default read mode, {@code SLAVE}. Requires {@link #hasReadMode}. */
    void replaceDefaultReadMode() {
        DirectFieldAccessor servers = servers(Objects.requireNonNull(mode()));
        if (String.valueOf(servers.getPropertyValue("readMode")).equals("SLAVE")) {
            servers.setPropertyValue("readMode", "MASTER");
        }
    }

    private static Mode modeFor(ConnectionInfo info, @Nullable Mode own) {
        return switch (info.mode()) {
            case CLUSTER -> Mode.CLUSTER;
            case SENTINEL -> Mode.SENTINEL;
            case STANDALONE -> own == Mode.REPLICATED || own == Mode.MASTER_SLAVE ? own : Mode.SINGLE;
        };
    }

    /** Replaces the server configuration. Settings that both modes have, such as timeouts, are kept. */
    private void switchMode(@Nullable Mode from, Mode to) {
        Object created = BeanUtils.instantiateClass(Objects.requireNonNull(config.getPropertyType(to.field)));
        if (from != null) {
            DirectFieldAccessor source = servers(from);
            DirectFieldAccessor target = new DirectFieldAccessor(created);
            ReflectionUtils.doWithFields(
                    source.getWrappedClass(),
                    field -> target.setPropertyValue(field.getName(), source.getPropertyValue(field.getName())),
                    field -> !Modifier.isStatic(field.getModifiers())
                            && (field.getDeclaringClass().isInstance(created)
                                    || (field.getName().equals("database") && to != Mode.CLUSTER)));
            config.setPropertyValue(from.field, null);
        }
        config.setPropertyValue(to.field, created);
    }

    private void setAddresses(Mode mode, List<SeedAddress> addresses, String scheme) {
        DirectFieldAccessor servers = servers(mode);
        List<String> urls = addresses.stream()
                .map(it -> scheme + (it.host().contains(":") ? "[" + it.host() + "]" : it.host()) + ":" + it.port())
                .toList();
        boolean masterFirst = mode == Mode.SINGLE || mode == Mode.MASTER_SLAVE;
        servers.setPropertyValue(mode.addressField, masterFirst ? urls.getFirst() : new ArrayList<>(urls));
        if (mode == Mode.MASTER_SLAVE) {
            servers.setPropertyValue("slaveAddresses", new LinkedHashSet<>(urls.subList(1, urls.size())));
        }
    }

    private void setLogin(
            Mode mode, @Nullable ClientCredentials inUrl, RedisDeployment deployment, ConnectionInfo info) {
        DirectFieldAccessor servers = servers(mode);
        ClientCredentials configured = ClientCredentials.of(text(servers, "username"), text(servers, "password"));
        ClientCredentials own = inUrl == null ? configured : inUrl;
        LoadedNames.requireUser(deployment, own);
        ClientCredentials credentials = own.validIn(deployment);
        set(servers, "username", credentials.user());
        set(servers, "password", credentials.passwordOrNull());
        if (mode == Mode.SENTINEL && info.mode() == DeploymentMode.SENTINEL) {
            ClientCredentials sentinels = info.sentinelCredentials();
            servers.setPropertyValue("sentinelUsername", sentinels.user());
            servers.setPropertyValue("sentinelPassword", sentinels.passwordOrNull());
            if (info.sentinels().size() == 1) {
                servers.setPropertyValue("checkSentinelsList", false); // The check requires two sentinels.
            }
        }
    }

    private void setCertificates(DirectFieldAccessor servers, RedisDeployment deployment) {
        Tls tls = deployment.tls();
        set(servers, "sslTruststore", tls.trustStore().toUri().toString());
        set(servers, "sslTruststorePassword", tls.storePassword());
        set(
                servers,
                "sslKeystore",
                tls.hasClientCertificate() ? tls.keyStore().toUri().toString() : null);
        set(servers, "sslKeystorePassword", tls.storePassword());
        for (String field : List.of("sslKeystoreType", "sslTrustManagerFactory", "sslKeyManagerFactory")) {
            set(servers, field, null);
        }
        if (!ConnectionInfo.certificateNamesHost(deployment)) {
            set(servers, "sslVerificationMode", "CA_ONLY");
        }
    }

    /** Sets a field wherever this version has it. */
    private void set(DirectFieldAccessor servers, String field, @Nullable Object value) {
        for (DirectFieldAccessor owner : List.of(config, servers)) {
            if (owner.isWritableProperty(field)) {
                owner.setPropertyValue(field, value);
            }
        }
    }

    private @Nullable String text(DirectFieldAccessor servers, String field) {
        Object outer = config.isReadableProperty(field) ? config.getPropertyValue(field) : null;
        return (String) (outer == null ? servers.getPropertyValue(field) : outer);
    }

    private @Nullable Mode mode() {
        for (Mode mode : Mode.values()) {
            if (config.getPropertyValue(mode.field) != null) {
                return mode;
            }
        }
        return null;
    }

    private DirectFieldAccessor servers(Mode mode) {
        return new DirectFieldAccessor(Objects.requireNonNull(config.getPropertyValue(mode.field)));
    }
}
