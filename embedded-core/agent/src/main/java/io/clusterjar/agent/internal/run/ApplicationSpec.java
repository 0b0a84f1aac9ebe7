package io.clusterjar.agent.internal.run;

import io.clusterjar.access.AppWorkload;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.internal.boot.SetupCheck;
import io.clusterjar.agent.internal.loader.LoaderPool;
import io.clusterjar.simulation.Run;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link ApplicationWorkload}. Its classes are the caller's; each run loads them again. */
public record ApplicationSpec(
        LoaderPool loaders,
        Class<?> application,
        int count,
        Map<String, String> properties,
        List<String> profiles,
        List<Class<?>> imports,
        @Nullable Driver driver)
        implements ApplicationWorkload, AppWorkload {

    /** Returns a workload with one instance and its own class loaders. */
    public static ApplicationSpec of(Class<?> application) {
        SetupCheck.requireUnnamedModule(application);
        Launcher.check(Objects.requireNonNull(application, "application"));
        return of(application, new LoaderPool(application.getClassLoader(), ownPackages(application)));
    }

    /** Returns the package of the application, unless it is the unnamed one, and further packages. */
    public static List<String> ownPackages(Class<?> application, String... further) {
        return Stream.concat(
                        Stream.of(application.getPackageName()).filter(name -> !name.isEmpty()), Stream.of(further))
                .toList();
    }

    /** Returns a workload with one instance. */
    public static ApplicationSpec of(Class<?> application, LoaderPool loaders) {
        Launcher.check(application);
        return new ApplicationSpec(loaders, application, 1, Map.of(), List.of(), List.of(), null);
    }

    @Override
    public ApplicationSpec instances(int count) {
        if (count < 1 || count > MAX_INSTANCES) {
            throw new IllegalArgumentException("instances=" + count + " must be between 1 and " + MAX_INSTANCES);
        }
        return new ApplicationSpec(loaders, application, count, properties, profiles, imports, driver);
    }

    @Override
    public ApplicationSpec property(String name, String value) {
        if (Objects.requireNonNull(name, "name").isBlank()) {
            throw new IllegalArgumentException("name=\"" + name + "\" of a property must not be blank");
        }
        Map<String, String> all = new LinkedHashMap<>(properties);
        all.put(name, Objects.requireNonNull(value, "value"));
        return new ApplicationSpec(
                loaders, application, count, Collections.unmodifiableMap(all), profiles, imports, driver);
    }

    @Override
    public ApplicationSpec profiles(String... profiles) {
        requireSpring("profiles", profiles.length);
        return new ApplicationSpec(loaders, application, count, properties, List.of(profiles), imports, driver);
    }

    @Override
    public ApplicationSpec imports(Class<?>... configurations) {
        requireSpring("imports", configurations.length);
        return new ApplicationSpec(loaders, application, count, properties, profiles, List.of(configurations), driver);
    }

    @Override
    public ApplicationSpec packages(String... packages) {
        LoaderPool pool = new LoaderPool(application.getClassLoader(), ownPackages(application, packages));
        return new ApplicationSpec(pool, application, count, properties, profiles, imports, driver);
    }

    private void requireSpring(String option, int values) {
        if (values > 0 && Application.class.isAssignableFrom(application)) {
            throw new IllegalArgumentException(option + " applies only to a Spring Boot application, but "
                    + application.getName() + " implements Application");
        }
    }

    @Override
    public ApplicationSpec scenario(Class<? extends Scenario> scenario) {
        Constructors.check("scenario", Objects.requireNonNull(scenario, "scenario"));
        return driver(
                new Driver("scenario", (loader, instances) -> ((Scenario) Constructors.create(loader.reload(scenario)))
                        .run(instances)));
    }

    /** Returns a copy that runs this test code against the instances. */
    public ApplicationSpec driver(Driver driver) {
        return new ApplicationSpec(loaders, application, count, properties, profiles, imports, driver);
    }

    @Override
    public List<String> instanceNames() {
        return IntStream.rangeClosed(1, count).mapToObj(n -> "app-" + n).toList();
    }

    @Override
    public void start(Run run) {
        applicationIn(run).start();
    }

    @Override
    public void stop(Run run) {
        applicationIn(run).stop();
    }

    @Override
    public void end(Run run) {
        stop(run);
    }

    private ApplicationRun applicationIn(Run run) {
        return run.shared(ApplicationRun.class, () -> new ApplicationRun(this, run));
    }

    @Override
    public String toString() {
        return "ApplicationWorkload[" + application.getName() + ", instances=" + count + "]";
    }
}
