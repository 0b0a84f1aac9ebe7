package io.clusterjar.spring;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Records the callbacks that Spring has run for each test class, because {@link RequiresSpring} cannot reach a
 * {@code TestContextManager} that a test creates. Thread-safe. Registered in {@code META-INF/spring.factories}.
 */
final class CallbackRecorder implements TestExecutionListener {
    enum Callback {
        PREPARE_INSTANCE,
        BEFORE_METHOD,
        BEFORE_EXECUTION
    }

    private static final Map<Class<?>, Set<Callback>> RECORDED = new WeakHashMap<>();

    /** Returns the callbacks for the classes and supertypes of these test instances. */
    static synchronized Set<Callback> of(List<Object> instances) {
        Set<Callback> found = EnumSet.noneOf(Callback.class);
        RECORDED.forEach((type, callbacks) -> {
            if (instances.stream().anyMatch(type::isInstance)) {
                found.addAll(callbacks);
            }
        });
        return found;
    }

    private static synchronized void record(TestContext test, Callback callback) {
        RECORDED.computeIfAbsent(test.getTestClass(), type -> EnumSet.noneOf(Callback.class))
                .add(callback);
    }

    @Override
    public void prepareTestInstance(TestContext test) {
        record(test, Callback.PREPARE_INSTANCE);
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        record(test, Callback.BEFORE_METHOD);
    }

    @Override
    public void beforeTestExecution(TestContext test) {
        record(test, Callback.BEFORE_EXECUTION);
    }
}
