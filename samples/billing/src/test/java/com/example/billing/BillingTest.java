package com.example.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.clusterjar.agent.Instance;
import io.clusterjar.agent.InstanceDownException;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SimulatedThread;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.springframework.dao.DataAccessException;

/**
 * The four business rules, each under the standard fault mix. To restore a bug, set its {@code billing.fix}
 * property to false. {@code -Dclusterjar.seed=1..200} runs more seeds.
 */
@Tag("slow")
class BillingTest {
    /** Longer than Lettuce's longest reconnect delay of 30s, after which it still sends buffered commands. */
    private static final Duration CLIENT_RECOVERY = Duration.ofMinutes(1);

    private static final int PRODUCTS = 60;

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            imports = FakeDatabase.Beans.class,
            faults = "standard",
            seeds = "1..3")
    void shouldChargeEachOrderAtMostOnce(Instances apps, Run run) {
        int charged = 0;
        for (int i = 1; !run.isOver(); i++) {
            int order = i;
            Instance app = apps.any();
            try {
                long total = app.call(() -> app.bean(Accounts.class).charge("customer-" + order, order, 100));
                assertThat(total).as("cents charged for order %d", order).isEqualTo(100);
                charged++;
            } catch (DataAccessException | InstanceDownException e) {
                run.reached("charge-failed");
            }
            run.sleep(Duration.ofSeconds(1));
        }
        assertThat(charged).isPositive();
    }

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            imports = FakeDatabase.Beans.class,
            properties = "billing.invoicing=true",
            faults = "standard",
            seeds = "1..3")
    void shouldIssueEachInvoiceNumberOnce(Instances apps, Run run) {
        FakeDatabase database = FakeDatabase.of(run);
        apps.awaitRecovery();
        assertThat(database.invoices()).as("invoice numbers").doesNotHaveDuplicates();

        long last = database.lastNumber();
        assertThat(run.await(() -> database.lastNumber() > last, CLIENT_RECOVERY.multipliedBy(2)))
                .as("invoicing continues after the faults")
                .isTrue();
    }

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            imports = FakeDatabase.Beans.class,
            faults = "standard",
            seeds = "1..3")
    void shouldServeEveryCustomerWhenTheClusterHasRecovered(Instances apps, Run run) {
        while (!run.isOver()) {
            Instance app = apps.any();
            attempt(app, () -> app.bean(Accounts.class).total("customer-" + run.nowMs()));
            run.sleep(Duration.ofSeconds(1));
        }
        apps.awaitRecovery();
        run.sleep(CLIENT_RECOVERY);

        for (Instance app : apps.all()) {
            for (int i = 1; i <= 20; i++) { // enough to reach every master
                String customer = "customer-" + i;
                assertThatCode(() -> app.call(() -> app.bean(Accounts.class).total(customer)))
                        .as("%s reads the account of %s", app.name(), customer)
                        .doesNotThrowAnyException();
            }
        }
    }

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            imports = FakeDatabase.Beans.class,
            faults = "standard",
            seeds = "1..3")
    void shouldServeCurrentPricesWhenTheFaultsAreOver(Instances apps, Run run) {
        for (int i = 0; i < PRODUCTS && !run.isOver(); i++) {
            String product = "product-" + i;
            Instance reader = apps.any();
            Instance writer = apps.any();
            attempt(reader, () -> reader.bean(Prices.class).of(product));
            run.sleep(Duration.ofSeconds(1));
            attempt(writer, () -> writer.bean(Prices.class).change(product, FakeDatabase.LIST_PRICE + 10));
        }
        apps.awaitRecovery();
        run.sleep(CLIENT_RECOVERY.plusMinutes(1)); // a late write and its TTL, or a TTL and 60s of clock skew

        Instance app = apps.any();
        for (int i = 0; i < PRODUCTS; i++) {
            String product = "product-" + i;
            assertThat(app.call(() -> app.bean(Prices.class).of(product)))
                    .as("price of %s", product)
                    .isEqualTo(FakeDatabase.of(run).find(product));
        }
    }

    /** Sends a request that may fail, because a fault may be active. */
    private static void attempt(Instance app, SimulatedThread.Body request) {
        try {
            app.execute(request);
        } catch (DataAccessException | InstanceDownException e) {
            app.run().reached("request-failed");
        }
    }
}
