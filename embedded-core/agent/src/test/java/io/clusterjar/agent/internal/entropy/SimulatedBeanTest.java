package io.clusterjar.agent.internal.entropy;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.PlatformManagedObject;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SimulatedBeanTest {
    private static final ProcessProbe PROBE = new ProcessProbe();

    @Test
    void shouldAnswerWheneverARealBeanAnswers() throws Exception {
        List<String> real = Queries.answered().lines().toList();

        assertThat(real).contains("MemoryPoolMXBean.getUsageThreshold[]");
        assertThat(call("answered").lines()).containsAll(real);
    }

    @Test
    void shouldKeepSettingsInTheirProcess() throws Exception {
        Map<String, Object> real = Queries.settings();

        List<String> first = PROBE.call(1, Queries.class, "changeSettings", "app-1", "app-2");

        assertThat(first).containsOnly(call("changeSettings"));
        assertThat(first.get(0)).contains("MemoryPoolMXBean.setUsageThreshold=0");
        assertThat(Queries.settings()).isEqualTo(real);
    }

    @Test
    void shouldCompareThresholdsWithTheSimulatedHeap() {
        assertThat(call("thresholds")).isEqualTo("[refused, false 0, true 1, false 0, refused]");
    }

    @Test
    void shouldFindAThreadByItsSimulatedId() {
        assertThat(call("threadName")).isEqualTo("worker");
    }

    @Test
    void shouldRegisterTheSameNamesWithEveryCollector() {
        assertThat(call("names"))
                .isEqualTo("[java.lang:type=GarbageCollector,name=Simulated GC,"
                        + " java.lang:type=MemoryPool,name=Simulated Heap, java.nio:type=BufferPool,name=direct]");
    }

    private static String call(String method) {
        return PROBE.call(1, Queries.class, method, "app-1").get(0);
    }

    static class Queries {
        /** Returns the interfaces that describe the machine, without tools such as the flight recorder. */
        private static List<Class<? extends PlatformManagedObject>> types() {
            return ManagementFactory.getPlatformManagementInterfaces().stream()
                    .filter(type -> !type.getSimpleName().matches("(HotSpot|FlightRecorder|PlatformLogging).*"))
                    .toList();
        }

        static String answered() throws Exception {
            Set<String> answered = new TreeSet<>();
            for (var type : types()) {
                for (PlatformManagedObject bean : ManagementFactory.getPlatformMXBeans(type)) {
                    if (type.getName().startsWith("java.")
                            && ManagementFactory.getPlatformMBeanServer().isRegistered(bean.getObjectName())) {
                        answered.add(type.getSimpleName() + " is registered");
                    }
                    for (Method method : type.getMethods()) {
                        // A real JVM also lacks these answers until a collection or a deadlock happens.
                        if (!method.getName().matches("set.*|getLastGcInfo|find.*Threads") && answers(bean, method)) {
                            answered.add(name(method) + Arrays.toString(method.getParameterTypes()));
                        }
                    }
                }
            }
            return String.join("\n", answered);
        }

        private static boolean answers(Object bean, Method method) throws IllegalAccessException {
            long id = Thread.currentThread().threadId();
            Map<Class<?>, Object> samples =
                    Map.of(long.class, id, long[].class, new long[] {id}, int.class, 1, boolean.class, false);
            try {
                Object result = method.invoke(
                        bean,
                        Arrays.stream(method.getParameterTypes())
                                .map(samples::get)
                                .toArray());
                return method.getName().endsWith("Supported")
                        ? (boolean) result
                        : method.getReturnType() == void.class || isAnswer(result);
            } catch (InvocationTargetException e) {
                return false;
            }
        }

        private static boolean isAnswer(@Nullable Object result) {
            if (result instanceof long[] numbers) {
                return numbers.length > 0 && isAnswer(numbers[0]);
            }
            if (result instanceof Object[] items) {
                return items.length > 0 && isAnswer(items[0]);
            }
            return result instanceof Number number ? number.doubleValue() >= 0 : result != null;
        }

        private static String name(Method method) {
            return method.getDeclaringClass().getSimpleName() + "." + method.getName();
        }

        private static List<Method> setters() {
            return types().stream()
                    .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                    .filter(method -> method.getName().startsWith("set"))
                    .toList();
        }

        private static Object bean(Method setter) {
            return ManagementFactory.getPlatformMXBeans(
                            setter.getDeclaringClass().asSubclass(PlatformManagedObject.class))
                    .get(0);
        }

        private static Object read(Method setter) throws Exception {
            String prefix = setter.getParameterTypes()[0] == boolean.class ? "is" : "get";
            try {
                return setter.getDeclaringClass()
                        .getMethod(setter.getName().replaceFirst("set", prefix))
                        .invoke(bean(setter));
            } catch (InvocationTargetException e) {
                return "unsupported";
            }
        }

        static Map<String, Object> settings() throws Exception {
            Map<String, Object> values = new TreeMap<>();
            for (Method setter : setters()) {
                values.put(name(setter), read(setter));
            }
            return values;
        }

        /** Returns the settings before the change. */
        static Object changeSettings() throws Exception {
            Map<String, Object> before = settings();
            for (Method setter : setters()) {
                Object value = before.get(name(setter)) instanceof Boolean flag ? (Object) !flag : (Object) 77;
                setter.invoke(bean(setter), value);
                assertThat(read(setter)).as(name(setter)).hasToString(value.toString());
            }
            return before;
        }

        static Object thresholds() {
            MemoryPoolMXBean pool = ManagementFactory.getMemoryPoolMXBeans().get(0);
            long usedBytes = pool.getUsage().getUsed();
            List<String> results = new ArrayList<>();
            for (long bytes : new long[] {-1, usedBytes + 1, usedBytes, 0, Long.MAX_VALUE}) {
                try {
                    pool.setUsageThreshold(bytes);
                    results.add(pool.isUsageThresholdExceeded() + " " + pool.getUsageThresholdCount());
                } catch (IllegalArgumentException e) {
                    results.add("refused");
                }
            }
            return results;
        }

        static Object threadName() {
            Thread.currentThread().setName("worker");
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            return threads.getThreadInfo(threads.getAllThreadIds())[0].getThreadName();
        }

        static Object names() throws Exception {
            return ManagementFactory.getPlatformMBeanServer().queryNames(new ObjectName("*:name=*,*"), null).stream()
                    .map(ObjectName::toString)
                    .sorted()
                    .toList();
        }
    }
}
