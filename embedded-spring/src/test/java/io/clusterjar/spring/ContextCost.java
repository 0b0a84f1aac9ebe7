package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextManager;

/**
 * Measures what six nodes add to context start-up, and what a reset adds to a test. It needs an idle machine, so it
 * runs only by name: {@code mvn -B test -pl embedded-spring -am -Dtest=ContextCost
 * -Dsurefire.failIfNoSpecifiedTests=false}.
 */
class ContextCost {
    private static final int JVMS = 11;
    private static final int TIMES = 100;
    private static final double NANOS_PER_MILLI = 1e6;

    @SpringBootTest(classes = SampleApplication.class)
    static class WithoutCluster {}

    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisCluster(masters = 3, replicas = 1, betweenTests = BetweenTests.RESET)
    static class WithCluster {
        @Autowired
        StringRedisTemplate redis;

        @Autowired
        EmbeddedCluster cluster;

        void test() {}
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldAddLittleToContextsAndTests() throws Exception {
        double first = firstContextOverheadMs();
        double next = medianMs(TIMES, ContextCost::nextContextMs);
        double reset = medianMs(TIMES, resets());

        System.out.printf(
                "%.0f ms more for the first context, %.1f ms for the next ones, %.2f ms for a reset%n",
                first, next, reset);
        assertThat(first).isLessThan(300);
        assertThat(next).isLessThan(20);
        assertThat(reset).isLessThan(5);
    }

    /** Alternates between runs with and without a cluster, because machine load varies over time. */
    private static double firstContextOverheadMs() throws IOException {
        double[] with = new double[JVMS];
        double[] without = new double[JVMS];
        for (int i = 0; i < JVMS; i++) {
            with[i] = firstContextMs(WithCluster.class);
            without[i] = firstContextMs(WithoutCluster.class);
        }
        return median(with) - median(without);
    }

    private static double medianMs(int times, Callable<Double> measurement) throws Exception {
        double[] all = new double[times];
        for (int i = 0; i < times; i++) {
            all[i] = measurement.call();
        }
        return median(all);
    }

    private static double median(double[] all) {
        Arrays.sort(all);
        return all[all.length / 2];
    }

    /** Measures context start-up in a new JVM. */
    private static double firstContextMs(Class<?> testClass) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FirstContext.class.getName(),
                        testClass.getName())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return Double.parseDouble(
                printed.substring(printed.lastIndexOf(FirstContext.TOOK) + FirstContext.TOOK.length()));
    }

    /** Loads the context of a test class as JUnit would, and prints the elapsed milliseconds. */
    static final class FirstContext {
        static final String TOOK = "took ";

        public static void main(String[] testClass) throws ClassNotFoundException {
            long beganNs = System.nanoTime();
            new TestContextManager(Class.forName(testClass[0])).getTestContext().getApplicationContext();
            System.out.println(TOOK + (System.nanoTime() - beganNs) / NANOS_PER_MILLI);
            Runtime.getRuntime().halt(0);
        }
    }

    /** Measures the context customizer, which runs before the refresh. */
    private static double nextContextMs() {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            long beganNs = System.nanoTime();
            new DeploymentContextCustomizerFactory()
                    .createContextCustomizer(WithCluster.class, List.of())
                    .customizeContext(
                            context, new MergedContextConfiguration(WithCluster.class, null, null, null, null, null));
            double tookMs = (System.nanoTime() - beganNs) / NANOS_PER_MILLI;
            context.refresh();
            return tookMs;
        }
    }

    /** Returns a measurement of one reset after a small write. */
    private static Callable<Double> resets() throws Exception {
        TestContextManager manager = new TestContextManager(WithCluster.class);
        WithCluster instance = new WithCluster();
        Method test = WithCluster.class.getDeclaredMethod("test");
        manager.prepareTestInstance(instance);
        return () -> {
            instance.redis.opsForValue().set("cart:42", "book");
            long beganNs = System.nanoTime();
            manager.beforeTestMethod(instance, test);
            double tookMs = (System.nanoTime() - beganNs) / NANOS_PER_MILLI;
            assertThat(instance.cluster.masterOf("cart:42").keyCount()).isZero();
            manager.afterTestMethod(instance, test, null);
            return tookMs;
        };
    }
}
