package io.clusterjar.junit5;

import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import io.clusterjar.junit5.internal.FailedTests;
import io.clusterjar.junit5.internal.JupiterVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** Finds the deployment of a context, and starts it on first use. */
final class DeploymentStore {
    private static final Namespace NAMESPACE = Namespace.create(DeploymentStore.class);
    /** The prefix of the last segment of a test template's ID. */
    private static final String TEMPLATE = "[test-template:";

    private DeploymentStore() {}

    /**
     * Returns the declared deployment and, in a test, reserves it. Returns empty for a per-test deployment outside a
     * test.
     */
    static Optional<DeploymentHolder> of(ExtensionContext context, Declaration declared) {
        boolean isTest = isTest(context);
        if (declared.isShared()) {
            return Optional.of(isTest ? reserve(context, declared) : outsideTests(context, declared));
        }
        return isTest ? Optional.of(getOrStart(context, declared)) : Optional.empty();
    }

    /** Excludes template contexts, which outlive all their invocations. */
    static boolean isTest(ExtensionContext context) {
        String id = context.getUniqueId();
        return context.getTestMethod().isPresent() && !id.startsWith(TEMPLATE, id.lastIndexOf("/[") + 1);
    }

    /** Returns the running deployments, annotated ones first, without starting or reserving any. */
    static List<DeploymentHolder> running(ExtensionContext context) {
        List<Declaration> declared =
                new ArrayList<>(DeploymentAnnotations.find(context).stream().toList());
        Registrations.active(context).forEach(registered -> declared.add(registered.declared()));
        return declared.stream()
                .flatMap(declaration -> running(context, declaration).stream())
                .toList();
    }

    static Optional<DeploymentHolder> running(ExtensionContext context, Declaration declared) {
        if (declared.isShared() && declared.request().isPerRun() && JupiterVersion.V5_13.isAvailable()) {
            return Optional.ofNullable(
                    sessionStore(context).get(declared.request().declared(), DeploymentHolder.class));
        }
        Optional<ExtensionContext> owner =
                declared.isShared() ? Optional.of(declared.context()) : FailedTests.testContext(context);
        return owner.flatMap(current -> find(current, key(declared, current), DeploymentHolder.class));
    }

    /** Returns a deployment that the tests of a class share, and starts it if necessary. */
    static DeploymentHolder start(Declaration declared) {
        ExtensionContext owner = declared.context();
        if (declared.request().isPerRun()) {
            return getOrCompute(
                    sessionStore(owner),
                    declared.request().declared(),
                    DeploymentHolder.class,
                    () -> new DeploymentHolder(declared, owner));
        }
        return getOrStart(owner, declared);
    }

    private static DeploymentHolder outsideTests(ExtensionContext context, Declaration declared) {
        DeploymentHolder holder = start(declared);
        if (context.getTestMethod().isPresent()) { // The argument factory of a parameterized test.
            holder.resetIfUsed();
        }
        holder.markDirty();
        return holder;
    }

    private static DeploymentHolder reserve(ExtensionContext test, Declaration declared) {
        DeploymentHolder holder = start(declared);
        return new ResourceScope(test)
                .getOrCompute(
                        "lock of " + key(declared, declared.context()),
                        DeploymentHolder.Reservation.class,
                        () -> holder.reserve(test, declared.request()))
                .holder();
    }

    private static DeploymentHolder getOrStart(ExtensionContext owner, Declaration declared) {
        return new ResourceScope(owner)
                .getOrCompute(
                        declared.request().toString(),
                        DeploymentHolder.class,
                        () -> new DeploymentHolder(declared, owner));
    }

    private static String key(Declaration declared, ExtensionContext owner) {
        return key(declared.request().toString(), owner);
    }

    /** Qualifies a key with the context, because store lookups fall back to the parent. */
    static String key(String name, ExtensionContext context) {
        return name + " of " + context.getUniqueId();
    }

    static <T> T getOrCompute(ExtensionContext context, String key, Class<T> type, Supplier<T> factory) {
        return getOrCompute(store(context), key, type, factory);
    }

    @SuppressWarnings("deprecation") // The replacement exists only in JUnit 6.
    private static <T> T getOrCompute(Store store, Object key, Class<T> type, Supplier<T> factory) {
        return Objects.requireNonNull(store.getOrComputeIfAbsent(key, _ -> factory.get(), type));
    }

    static <T> Optional<T> find(ExtensionContext context, String key, Class<T> type) {
        return Optional.ofNullable(store(context).get(key, type));
    }

    /** Uses the launcher session, because build tools execute each class separately within one session. */
    private static Store sessionStore(ExtensionContext context) {
        JupiterVersion.V5_13.requireFor("lifecycle=PER_RUN");
        return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE);
    }

    private static Store store(ExtensionContext context) {
        return context.getStore(NAMESPACE);
    }
}
