package io.clusterjar.agent.internal.install;

import io.clusterjar.agent.internal.boot.Agent;
import io.clusterjar.agent.internal.boot.SetupCheck;
import io.clusterjar.agent.internal.cache.CacheDirectory;
import io.clusterjar.agent.internal.loader.GeneratedClasses;
import io.clusterjar.agent.internal.loader.LoaderPool;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.agent.internal.statics.GeneratedAccess;
import io.clusterjar.agent.internal.thread.SelfTest;
import io.clusterjar.internal.launch.StartupClasses;
import java.lang.instrument.Instrumentation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The owner of the JVM-wide installation. The JDK is patched when the first simulated application starts, so a JVM that
 * runs only ordinary tests is not changed. Thread-safe.
 */
public final class Installation {
    private static @Nullable JdkPatcher patcher;
    private static @Nullable Throwable failure;

    /** Loaded with the first simulated application. */
    private static final class Cache {
        static final CacheDirectory DIRECTORY = CacheDirectory.ofBuild();
    }

    private Installation() {}

    /**
     * Installs the agent, and creates a pool over the class path of a test's class loader.
     *
     * @param applicationPackages the packages whose classes count as the application's own, even in a jar
     */
    public static LoaderPool newLoaderPool(ClassLoader source, List<String> applicationPackages) {
        return new LoaderPool(source, install(), applicationPackages, Cache.DIRECTORY);
    }

    /**
     * Patches the JDK unless that has been done, and returns the rules.
     *
     * @throws IllegalStateException if the JVM was started without the agent, or the JDK cannot be patched
     */
    public static synchronized Rules install() {
        SetupCheck.requireClassPath();
        Instrumentation available = Agent.instrumentation();
        if (patcher == null && failure == null) {
            // The self-test and the first seed need the engine, which loads meanwhile.
            try (var _ = StartupClasses.preload()) {
                JdkPatcher created = new JdkPatcher(available, Concerns.rules(), Cache.DIRECTORY);
                created.install();
                available.addTransformer(new GeneratedClasses(GeneratedAccess::rewrite));
                if (created.failure() == null) {
                    SelfTest.run();
                }
                patcher = created;
            } catch (RuntimeException | LinkageError | InternalError e) {
                failure = e;
            }
        }
        Throwable cause = patcher == null ? failure : patcher.failure();
        if (patcher == null || cause != null) {
            throw new IllegalStateException(SetupCheck.unsupportedJdk(cause), cause);
        }
        return patcher.rules();
    }

    /** Returns the rules of the completed installation. */
    static synchronized Rules rules() {
        return Objects.requireNonNull(patcher).rules();
    }
}
