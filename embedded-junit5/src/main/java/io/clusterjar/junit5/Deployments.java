package io.clusterjar.junit5;

import io.clusterjar.junit5.Declarations.Declared;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** Finds the deployment of a context, and starts it on first use. */
final class Deployments {
    private static final Namespace NAMESPACE = Namespace.create(Deployments.class);
    /** The prefix of the last segment of a test template's ID. */
    private static final String TEMPLATE = "[test-template:";

    private Deployments() {}

    /**
     * Returns the declared deployment and, in a test, reserves it. Returns empty for a per-test deployment outside a
     * test.
     */
    static Optional<DeploymentHolder> of(ExtensionContext context, Declared declared) {
        boolean isTest = isTest(context);
        if (declared.isShared()) {
            return Optional.of(isTest ? turn(context, declared) : outsideTests(declared));
        }
        return isTest ? Optional.of(started(context, declared)) : Optional.empty();
    }

    /** Excludes template contexts, which outlive all their invocations. */
    private static boolean isTest(ExtensionContext context) {
        String id = context.getUniqueId();
        return context.getTestMethod().isPresent() && !id.startsWith(TEMPLATE, id.lastIndexOf("/[") + 1);
    }

    /** Returns the running deployments, annotated ones first, without starting or reserving any. */
    static List<DeploymentHolder> running(ExtensionContext context) {
        List<Declared> declared =
                new ArrayList<>(Declarations.in(context).stream().toList());
        Registrations.in(context).forEach(registered -> declared.add(registered.declared()));
        return declared.stream()
                .flatMap(wanted -> running(context, wanted).stream())
                .toList();
    }

    private static Optional<DeploymentHolder> running(ExtensionContext context, Declared declared) {
        if (declared.isShared() && declared.request().isForTheRun()) {
            return Optional.ofNullable(
                    storeOfTheRun(context).get(declared.request().declared(), DeploymentHolder.class));
        }
        Optional<ExtensionContext> owner = declared.isShared() ? Optional.of(declared.context()) : test(context);
        return owner.flatMap(found -> found(found, key(declared, found), DeploymentHolder.class));
    }

    /** Returns the enclosing test context; for a dynamic test, that of its factory. */
    static Optional<ExtensionContext> test(ExtensionContext context) {
        return context.getTestMethod().isPresent()
                ? Optional.of(context)
                : context.getParent().flatMap(Deployments::test);
    }

    static void startedFor(Declared declared) {
        started(declared.context(), declared);
    }

    private static DeploymentHolder outsideTests(Declared declared) {
        DeploymentHolder holder = started(declared.context(), declared);
        holder.touch();
        return holder;
    }

    private static DeploymentHolder turn(ExtensionContext test, Declared declared) {
        DeploymentHolder holder = started(declared.context(), declared);
        return computed(
                        test,
                        key("turn with " + key(declared, declared.context()), test),
                        DeploymentHolder.Use.class,
                        () -> holder.begin(test.getDisplayName(), declared.request()))
                .holder();
    }

    private static DeploymentHolder started(ExtensionContext owner, Declared declared) {
        if (declared.isShared() && declared.request().isForTheRun()) {
            return computed(
                    storeOfTheRun(owner),
                    declared.request().declared(),
                    DeploymentHolder.class,
                    () -> new DeploymentHolder(declared.request()));
        }
        return computed(
                owner, key(declared, owner), DeploymentHolder.class, () -> new DeploymentHolder(declared.request()));
    }

    private static String key(Declared declared, ExtensionContext owner) {
        return key(declared.request().toString(), owner);
    }

    /** Qualifies a key with the context, because store lookups fall back to the parent. */
    static String key(String what, ExtensionContext context) {
        return what + " of " + context.getUniqueId();
    }

    static <T> T computed(ExtensionContext context, String key, Class<T> type, Supplier<T> first) {
        return computed(store(context), key, type, first);
    }

    @SuppressWarnings("deprecation") // The replacement exists only in JUnit 6.
    private static <T> T computed(Store store, Object key, Class<T> type, Supplier<T> first) {
        return Objects.requireNonNull(store.getOrComputeIfAbsent(key, absent -> first.get(), type));
    }

    static <T> Optional<T> found(ExtensionContext context, String key, Class<T> type) {
        return Optional.ofNullable(store(context).get(key, type));
    }

    /** Uses the launcher session, because build tools execute each class separately within one session. */
    private static Store storeOfTheRun(ExtensionContext context) {
        try {
            return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE);
        } catch (LinkageError e) {
            throw new ExtensionConfigurationException("lifecycle=PER_RUN requires JUnit 5.13 or later", e);
        }
    }

    private static Store store(ExtensionContext context) {
        return context.getStore(NAMESPACE);
    }
}
