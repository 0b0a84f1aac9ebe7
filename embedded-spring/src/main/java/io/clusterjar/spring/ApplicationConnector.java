package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.frameworks.LoadedNames;
import io.clusterjar.frameworks.RedissonScripts;
import io.clusterjar.frameworks.recovery.ClientRecovery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Connects the clients of one application context to a deployment, in three ways:
 *
 * <ol>
 *   <li>Properties and connection details publish the addresses of the deployment.
 *   <li>A Redisson customizer and {@link ClientPostProcessor} redirect the auto-configured clients that other settings
 *       have pointed elsewhere.
 *   <li>{@link ClientPostProcessor} fails the context if the application's own main client uses another server.
 * </ol>
 */
final class ApplicationConnector {
    /** The bean name of the connection details. */
    static final String DETAILS = "embeddedRedisConnectionDetails";

    private static final String NAME = "embeddedRedisConnector";

    private final ConfigurableApplicationContext context;
    private final DefaultListableBeanFactory beans;
    private final Supplier<RedisDeployment> deployment;
    private final @Nullable Class<?> detailsType = BootTypes.connectionDetails();

    private ClientLogin login = new ClientLogin(ClientCredentials.of(null, null), 0);
    private boolean completed;

    private ApplicationConnector(ConfigurableApplicationContext context, Supplier<RedisDeployment> deployment) {
        this.context = context;
        this.deployment = deployment;
        beans = (DefaultListableBeanFactory) context.getBeanFactory();
    }

    static boolean isRegisteredIn(ConfigurableListableBeanFactory beans) {
        return beans.containsSingleton(NAME);
    }

    /** Connects to a running deployment. {@link #complete} must follow. */
    static void connect(ConfigurableApplicationContext context, RedisDeployment deployment) {
        register(context, () -> deployment).publishWithDetails();
    }

    /** Connects to a deployment that is a bean, after all definitions are loaded. {@link #publish} must follow. */
    static ApplicationConnector connectLater(
            ConfigurableApplicationContext context, Supplier<RedisDeployment> deployment) {
        ApplicationConnector connector = register(context, deployment);
        connector.completed = true;
        connector.definePrimaryDetails(connector.otherDetails());
        return connector;
    }

    /** Connects a child context to the deployment of its parent, if that has one. */
    static void inherit(ConfigurableApplicationContext context) {
        ApplicationContext parent = context.getParent();
        if (parent != null && parent.containsBean(NAME) && !isRegisteredIn(context.getBeanFactory())) {
            connect(
                    context,
                    parent.getBean(NAME, ApplicationConnector.class).deployment.get());
        }
    }

    /** Overrides the property sources and connection details that the application has added since {@link #connect}. */
    static void complete(ConfigurableApplicationContext context) {
        inherit(context);
        if (!(context.getBeanFactory().getSingleton(NAME) instanceof ApplicationConnector connector)) {
            return;
        }
        ClockBeans.register(connector.beans, context.getEnvironment(), connector.deployment);
        if (!connector.completed) {
            connector.completed = true;
            connector.publishWithDetails();
            List<String> others = connector.otherDetails();
            if (!others.isEmpty()) {
                connector.definePrimaryDetails(others);
            }
        }
    }

    private static ApplicationConnector register(
            ConfigurableApplicationContext context, Supplier<RedisDeployment> deployment) {
        ApplicationConnector connector = new ApplicationConnector(context, deployment);
        DefaultListableBeanFactory beans = connector.beans;
        beans.registerSingleton(NAME, connector);
        beans.registerSingleton(
                "embeddedRedisClientPostProcessor",
                new ClientPostProcessor(beans, context.getEnvironment(), deployment));
        ContextCleanup cleanup = ContextCleanup.in(beans);
        if (cleanup != null
                && FrameworkDefaults.isEnabled(
                        ClientRecovery.PROPERTY, context.getEnvironment().getProperty(ClientRecovery.PROPERTY))) {
            cleanup.clients().endLatePolls();
            if (OptionalTypes.has("org.redisson.api.RedissonClient")) {
                cleanup.clients()
                        .register(
                                "Redisson's script cache",
                                new RedissonScriptRecovery(new RedissonScripts(deployment.get())));
            }
            beans.registerSingleton(
                    "embeddedRedisRecoveryRegistrar",
                    new RecoveryRegistrar(context, cleanup.clients(), deployment.get()));
        }
        Class<?> customizer = OptionalTypes.find(RedissonConfig.CUSTOMIZER);
        if (customizer != null) {
            // Among customizers of equal order, Spring calls a singleton after those with a bean definition.
            beans.registerSingleton(
                    "embeddedRedisRedissonCustomizer",
                    Proxies.customizer(
                            customizer,
                            Ordered.LOWEST_PRECEDENCE,
                            config ->
                                    new RedissonConfig(config).redirectTo(deployment.get(), context.getEnvironment())));
        }
        return connector;
    }

    /** Publishes the connection properties. */
    void publish(RedisDeployment started) {
        login = ConnectionProperties.withdraw(context.getEnvironment()).validIn(started);
        if (completed) { // Until then, the application can add property sources.
            ClientLogin.checkProperties(context.getEnvironment(), started);
        }
        ConnectionProperties.publish(started, context.getEnvironment(), login);
        if (completed) {
            KeptSslBundle.validate(context.getEnvironment(), started);
        }
    }

    private void publishWithDetails() {
        publish(deployment.get());
        if (detailsType != null) {
            beans.destroySingleton(DETAILS);
            beans.registerSingleton(
                    DETAILS, ConnectionDetailsBean.create(detailsType, deployment.get(), context, login));
        }
    }

    /** Returns the names of the connection details that the application or auto-configuration has defined. */
    private List<String> otherDetails() {
        return detailsType == null
                ? List.of()
                : Arrays.stream(beans.getBeanNamesForType(detailsType, true, false))
                        .filter(beans::containsBeanDefinition)
                        .toList();
    }

    /** Defines connection details that take precedence over the others, with the login of the one that they replace. */
    private void definePrimaryDetails(List<String> others) {
        Class<?> type = detailsType;
        if (type == null) {
            return;
        }
        List<String> primary = new ArrayList<>();
        for (String name : others) {
            BeanDefinition definition = beans.getBeanDefinition(name);
            if (definition.isPrimary()) {
                primary.add(name);
                definition.setPrimary(false);
                beans.getMergedBeanDefinition(name).setPrimary(false);
            }
        }
        List<String> replaced = primary.isEmpty()
                ? others.stream()
                        .filter(name -> MainClients.isCandidate(beans, name))
                        .toList()
                : primary;
        RootBeanDefinition definition = new RootBeanDefinition(type);
        definition.setInstanceSupplier(() -> {
            RedisDeployment started = deployment.get();
            ClientLogin kept = login;
            if (replaced.size() == 1) {
                Object own = beans.getBean(replaced.getFirst());
                LoadedNames.requireMaster(started, ClientLogin.masterInDetails(type, own));
                kept = ClientLogin.ofDetails(type, own).checkedIn(started);
            }
            return ConnectionDetailsBean.create(type, started, context, kept);
        });
        definition.setPrimary(true);
        definition.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
        beans.registerBeanDefinition(DETAILS, definition);
    }
}
