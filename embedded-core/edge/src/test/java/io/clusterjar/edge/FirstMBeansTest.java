package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OtherJvm;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts machines in a JVM without an MBean server, which another thread then creates. */
class FirstMBeansTest {
    @TempDir
    Path directory;

    static final class Program {
        private Program() {}

        public static void main(String[] args) throws JMException {
            try (EdgeRedis _ = EdgeRedis.builder(Path.of(args[0])).start()) {
                System.out.println("started: " + countMBeans());
            }
            System.out.println("closed: " + countMBeans());
        }

        private static int countMBeans() throws JMException {
            return ManagementFactory.getPlatformMBeanServer()
                    .queryNames(new ObjectName("io.clusterjar.edge:*"), null)
                    .size();
        }
    }

    @Test
    void shouldHaveItsMBeansAsSoonAsItHasStarted() throws Exception {
        Process jvm = OtherJvm.start(
                System.getProperty("java.home"),
                List.of("-XX:TieredStopAtLevel=1"),
                Program.class,
                directory.toString());
        String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(jvm.waitFor()).as(output).isZero();
        assertThat(output).contains("started: 2", "closed: 0");
    }
}
