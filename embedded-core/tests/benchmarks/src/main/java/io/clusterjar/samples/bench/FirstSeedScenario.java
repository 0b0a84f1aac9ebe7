package io.clusterjar.samples.bench;

import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.simulation.SeedResult;

/** Runs one seed of a Spring Boot application, in a child JVM that has the agent. */
final class FirstSeedScenario {
    private static final String FAILURE = "the planted failure";

    private FirstSeedScenario() {}

    /** Fails after the last request, so that the seed runs again in a new class loader. */
    static final class Failing implements Scenario {
        @Override
        public void run(Instances apps) {
            new BillingScenario.Requests().run(apps);
            throw new AssertionError(FAILURE);
        }
    }

    /** Takes true for the billing sample, which fails, or false for the small service, which passes. */
    public static void main(String[] args) throws ClassNotFoundException {
        boolean billing = Boolean.parseBoolean(args[0]);
        SeedResult result = ApplicationScenario.simulation(
                        billing
                                ? BillingScenario.workload().scenario(Failing.class)
                                : ApplicationScenario.workload(ApplicationScenario.Stack.SPRING_BOOT))
                .runSeed(1);
        boolean expected = billing ? result.report().contains(FAILURE) : result.passed();
        if (!expected || result.remark().isPresent() || !result.probes().contains(Applications.SERVED)) {
            throw new IllegalStateException("The run had another outcome: " + result.report());
        }
    }
}
