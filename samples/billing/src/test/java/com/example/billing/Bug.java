package com.example.billing;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;

/** The four bugs, each with the property of its fix and the rule of {@link BillingTest} that it breaks. */
enum Bug {
    DOUBLE_CHARGE("idempotency-key", Charges.class, "cents charged for order"),
    TWO_LOCK_OWNERS("fencing", Invoices.class, "invoice numbers"),
    STALE_TOPOLOGY("topology-refresh", Recovery.class, "reads the account of"),
    STALE_CACHE("cache-ttl", Caching.class, "price of product");

    private final String fix;
    private final Class<? extends Scenario> scenario;
    private final String symptom;

    Bug(String fix, Class<? extends Scenario> scenario, String symptom) {
        this.fix = fix;
        this.scenario = scenario;
        this.symptom = symptom;
    }

    /** Returns a part of the failure message. */
    String symptom() {
        return symptom;
    }

    /** Returns the simulation that the annotation of this bug's test describes. */
    Simulation simulation(ApplicationWorkload billing, boolean fixed) {
        return Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
                .faults(FaultMix.standard())
                .workload(billing.instances(2)
                        .imports(FakeDatabase.Beans.class)
                        .property("billing.invoicing", String.valueOf(this == TWO_LOCK_OWNERS))
                        .property("billing.fix." + fix, String.valueOf(fixed))
                        .scenario(scenario));
    }

    static class Charges implements Scenario {
        @Override
        public void run(Instances apps) {
            new BillingTest().shouldChargeEachOrderAtMostOnce(apps, apps.run());
        }
    }

    static class Invoices implements Scenario {
        @Override
        public void run(Instances apps) {
            new BillingTest().shouldIssueEachInvoiceNumberOnce(apps, apps.run());
        }
    }

    static class Recovery implements Scenario {
        @Override
        public void run(Instances apps) {
            new BillingTest().shouldServeEveryCustomerWhenTheClusterHasRecovered(apps, apps.run());
        }
    }

    static class Caching implements Scenario {
        @Override
        public void run(Instances apps) {
            new BillingTest().shouldServeCurrentPricesWhenTheFaultsAreOver(apps, apps.run());
        }
    }
}
