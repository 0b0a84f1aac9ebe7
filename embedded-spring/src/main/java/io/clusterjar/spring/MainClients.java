package io.clusterjar.spring;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;

/** Distinguishes the application's main Redis client from a further one for another server. Thread-safe. */
final class MainClients {
    /** Without a primary bean, Spring injects by parameter name, and libraries use these. */
    private static final Set<String> CONVENTIONAL_NAMES =
            Set.of("redisConnectionFactory", "redisson", "redissonClient");

    /** A template with such a name replaces the auto-configured one. Libraries look it up even if another is primary. */
    private static final Set<String> AUTO_CONFIGURED_TEMPLATES =
            Set.of("redisTemplate", "stringRedisTemplate", "reactiveRedisTemplate", "reactiveStringRedisTemplate");

    private final ConfigurableListableBeanFactory beans;
    private final Set<String> foreign = ConcurrentHashMap.newKeySet();

    MainClients(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Returns true if the bean can be injected without a qualifier. */
    static boolean isCandidate(ConfigurableListableBeanFactory beans, String name) {
        if (!beans.containsBeanDefinition(name)) {
            return true;
        }
        BeanDefinition definition = beans.getBeanDefinition(name);
        return definition.isAutowireCandidate()
                && (!(definition instanceof AbstractBeanDefinition own) || own.isDefaultCandidate());
    }

    /**
     * Records that a client uses another server, and returns true if it is the main client of its type. That is the
     * primary bean. Without one, it is the bean with the conventional name, or the last of beans that all use another
     * server. A template with the name of an auto-configured one is always a main client.
     */
    boolean addForeign(Class<?> type, String name) {
        foreign.add(name);
        if (AUTO_CONFIGURED_TEMPLATES.contains(name)) {
            return true;
        }
        if (!beans.containsBeanDefinition(name) || !isCandidate(beans, name)) {
            return false;
        }
        List<String> candidates = Arrays.stream(
                        BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false))
                .filter(other -> isCandidate(beans, other))
                .toList();
        if (isPrimary(name) || candidates.stream().anyMatch(this::isPrimary)) {
            return isPrimary(name);
        }
        return CONVENTIONAL_NAMES.contains(name) || foreign.containsAll(candidates);
    }

    private boolean isPrimary(String name) {
        return beans.containsBeanDefinition(name)
                && beans.getBeanDefinition(name).isPrimary();
    }
}
