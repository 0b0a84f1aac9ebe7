package io.clusterjar.junit5;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientAddresses;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.frameworks.SeedAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/** The Spring context of a test, read by reflection because Spring is optional. It loads no context and no bean. */
record SpringContext(Reflected manager) {
    /** The property that lists the client beans which may use another server. */
    static final String EXTERNAL_CLIENTS = "clusterjar.external-clients";

    private static final String EDGE = "io.clusterjar.edge.EdgeRedis";
    private static final String EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";

    /** Returns null unless Spring's extension runs the test. */
    static @Nullable SpringContext of(ExtensionContext test) {
        Class<?> testClass = test.getRequiredTestClass();
        try {
            Class<?> extension = Class.forName(EXTENSION, false, testClass.getClassLoader());
            Object manager = test.getStore(Namespace.create(extension)).get(testClass);
            return manager == null ? null : new SpringContext(new Reflected(manager));
        } catch (ClassNotFoundException | LinkageError withoutSpring) {
            return null;
        }
    }

    /**
     * Returns the addresses of the known client beans, by name, except for those that may use another server. Returns
     * none if any client uses one of the deployments, or if the application is an edge machine with its own server.
     */
    SequencedMap<String, List<SeedAddress>> clientsOfOtherServers(List<RedisDeployment> deployments) {
        SequencedMap<String, List<SeedAddress>> clients = new LinkedHashMap<>();
        Reflected context = activeContext();
        Map<String, Object> singletons = singletons(context);
        for (Map.Entry<String, Object> bean : singletons.entrySet()) {
            Object client = ClientAddresses.unwrap(bean.getValue());
            if (client != bean.getValue() && singletons.containsValue(client)) {
                continue; // It is checked, and can be listed as external, under the name of its client.
            }
            List<SeedAddress> addresses = ClientAddresses.of(bean.getValue());
            if (bean.getValue().getClass().getName().equals(EDGE)
                    || addresses.stream().anyMatch(it -> deployments.stream().anyMatch(it::hasBelongedTo))) {
                return new LinkedHashMap<>();
            }
            if (!addresses.isEmpty() && !isExternal(context.call("getEnvironment"), bean.getKey())) {
                clients.put(bean.getKey(), addresses);
            }
        }
        return clients;
    }

    /** The property is a list with commas or with indexes. */
    private static boolean isExternal(Reflected environment, String bean) {
        return Stream.concat(
                        Stream.of(environment.call("getProperty", EXTERNAL_CLIENTS)),
                        Stream.iterate(0, i -> i + 1)
                                .map(i -> environment.call("getProperty", EXTERNAL_CLIENTS + "[" + i + "]"))
                                .takeWhile(it -> !it.isNull()))
                .filter(it -> !it.isNull())
                .flatMap(it -> Stream.of(it.as(String.class).split(",", -1)))
                .anyMatch(it -> it.strip().equals(bean));
    }

    /** Returns a null value if the context has not been loaded, has failed to load, or has been closed. */
    private Reflected activeContext() {
        Reflected test = manager.call("getTestContext");
        return test.call("hasApplicationContext").isTrue() && !isClosed(test)
                ? test.call("getApplicationContext")
                : new Reflected(null);
    }

    /** Reads Spring's default cache. A closed context stays there, and every public way to it throws. */
    private static boolean isClosed(Reflected test) {
        Reflected cache = test;
        for (String name : List.of("cacheAwareContextLoaderDelegate", "contextCache", "contextMap")) {
            if (!cache.hasField(name)) {
                return false;
            }
            cache = cache.field(name);
        }
        return !isActive(
                new Reflected(cache.as(Map.class).get(test.field("mergedConfig").value())));
    }

    private static boolean isActive(Reflected context) {
        return context.isA("AbstractApplicationContext")
                && context.call("isActive").isTrue();
    }

    /** Includes the ancestors, up to one that is closed or is not a standard context. */
    private static Map<String, Object> singletons(Reflected child) {
        Map<String, Object> beans = new LinkedHashMap<>();
        for (Reflected context = child; isActive(context); context = context.call("getParent")) {
            Reflected factory = context.call("getBeanFactory");
            for (String name : factory.call("getSingletonNames").as(String[].class)) {
                Object bean = factory.call("getSingleton", name).value();
                if (bean != null) {
                    beans.putIfAbsent(name, bean);
                }
            }
        }
        return beans;
    }
}
