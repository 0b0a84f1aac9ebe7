package io.clusterjar.samples.bench;

import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.simulation.Run;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Measures the billing sample in a simulation. Runs in a child JVM that has the agent and the sample's libraries. */
final class BillingScenario {
    static final String LABEL = "The billing sample: Tomcat, JPA, H2, Lettuce and Redisson";
    static final String APPLICATION = "com.example.billing.BillingApplication";
    private static final int TIMEOUT_MS = 15_000;

    private BillingScenario() {}

    /** Returns the classes and libraries of the sample, without the jars of clusterjar. */
    static List<Path> classPath(Build build) throws IOException {
        Path target = build.checkout().resolve("samples/billing/target");
        if (!Files.isDirectory(target.resolve("lib"))) {
            throw new IllegalStateException(target + " has no lib; build with -Pbenchmarks -pl samples/billing");
        }
        try (Stream<Path> libraries = Files.list(target.resolve("lib"))) {
            List<Path> classPath =
                    new ArrayList<>(withoutClusterjar(libraries.sorted().toList()));
            classPath.add(0, target.resolve("classes"));
            return classPath;
        }
    }

    static List<Path> withoutClusterjar(List<Path> jars) {
        return jars.stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("clusterjar-"))
                .toList();
    }

    /** Changes an address and reads its cached label once per second. */
    static final class Requests implements Scenario {
        @Override
        public void run(Instances apps) {
            Run run = apps.run();
            for (int i = 0; !run.isOver(); i++) {
                try {
                    send("PUT", "/customers/" + i + "/address?to=Street");
                    send("GET", "/customers/" + i + "/label");
                    run.reached(Applications.SERVED);
                } catch (IOException _) {
                    run.reached("refused");
                }
                run.sleep(Duration.ofSeconds(1));
            }
        }

        private static void send(String method, String path) throws IOException {
            HttpURLConnection request = (HttpURLConnection)
                    URI.create("http://app:8080" + path).toURL().openConnection();
            request.setRequestMethod(method);
            request.setConnectTimeout(TIMEOUT_MS);
            request.setReadTimeout(TIMEOUT_MS);
            try (InputStream body = request.getInputStream()) {
                body.readAllBytes();
            }
        }
    }

    /** Takes the number of rounds. */
    public static void main(String[] args) throws ClassNotFoundException {
        ApplicationScenario.measure(workload().scenario(Requests.class), Integer.parseInt(args[0]));
    }

    static ApplicationWorkload workload() throws ClassNotFoundException {
        return ApplicationWorkload.of(Class.forName(APPLICATION, false, BillingScenario.class.getClassLoader()))
                .webServer(true);
    }
}
