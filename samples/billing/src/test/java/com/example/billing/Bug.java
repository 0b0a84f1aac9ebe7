package com.example.billing;

import com.example.invoicing.InvoicingWorker;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;

/** The six bugs, each with the property of its fix and the rule of {@link BillingTest} that it breaks. */
enum Bug {
    DOUBLE_CHARGE("idempotency-key", Charges.class, "cents charged for order"),
    TWO_LOCK_OWNERS("fencing", Invoices.class, "invoice numbers"),
    STALE_TOPOLOGY("topology-refresh", Recovery.class, "reads the account of"),
    STALE_CACHE("cache-ttl", Caching.class, "price of product"),
    RACING_FILL("cache-revision", Labelling.class, "label of "),
    EARLY_UNLOCK("lock-scope", TopUps.class, "concurrent top-ups");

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

    /** Returns the workload that the annotation of this bug's test describes. */
    ApplicationWorkload workload(ApplicationWorkload billing, boolean fixed) {
        ApplicationWorkload workload =
                billing.instances(2).webServer(true).property("billing.fix." + fix, String.valueOf(fixed));
        if (this == TWO_LOCK_OWNERS) {
            workload = workload.service(
                    "worker",
                    ApplicationWorkload.of(InvoicingWorker.class)
                            .instances(2)
                            .property("billing.fix." + fix, String.valueOf(fixed)));
        }
        return workload.scenario(scenario);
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

    static class Labelling implements Scenario {
        @Override
        public void run(Instances apps) {
            new BillingTest().shouldPrintTheNewAddressWhenItsChangeHasSucceeded(apps, apps.run());
        }
    }

    static class TopUps implements Scenario {
        @Override
        public void run(Instances apps) {
            new BillingTest().shouldCountEveryTopUpAndRejectNoneWhenTheFaultsAreOver(apps, apps.run());
        }
    }
}
