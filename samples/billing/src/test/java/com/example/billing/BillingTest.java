package com.example.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.example.invoicing.InvoicingWorker;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.SimulatedApplication;
import io.clusterjar.agent.SimulatedService;
import io.clusterjar.simulation.Run;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.client.RestClientException;

/**
 * The six business rules, each through HTTP and under the fault mix for applications. To restore a bug, set its {@code
 * billing.fix} property to false. {@code -Dclusterjar.seed=1..200} runs more seeds.
 */
class BillingTest {
    /** Longer than Lettuce's longest reconnect delay of 30s, after which it still sends buffered commands. */
    private static final Duration CLIENT_RECOVERY = Duration.ofMinutes(1);

    private static final Duration JOB_PERIOD = Duration.ofSeconds(1);

    /** Below a fifth of the period and below 500 ms, so that a seed can move the job into a round of requests. */
    private static final Duration PAUSE_BESIDE_JOB = Duration.ofMillis(150);

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int PRODUCTS = 60;

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            webServer = true,
            faults = "application",
            seeds = "1")
    void shouldChargeEachOrderAtMostOnce(Instances apps, Run run) {
        BillingClient billing = new BillingClient("app");
        for (int order = 1; !run.isOver(); order++) {
            try {
                long total = billing.charge("customer-" + order, order, 100);
                assertThat(total).as("cents charged for order %d", order).isEqualTo(100);
            } catch (RestClientException e) {
                run.reached("charge-failed");
            }
            run.sleep(SECOND);
        }
        apps.awaitRecovery();
        run.sleep(CLIENT_RECOVERY);
        assertThat(billing.charge("newcomer", 0, 100)).isEqualTo(100);
    }

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            webServer = true,
            services = @SimulatedService(name = "worker", value = InvoicingWorker.class, instances = 2),
            faults = "application",
            seeds = "1")
    void shouldIssueEachInvoiceNumberOnce(Instances apps, Run run) {
        apps.awaitRecovery();
        BillingClient billing = new BillingClient("app");
        List<Long> issued = billing.invoices();
        assertThat(issued).as("invoice numbers").doesNotHaveDuplicates();

        for (int waits = 0; waits < 24 && billing.invoices().equals(issued); waits++) {
            run.sleep(Duration.ofSeconds(5));
        }
        assertThat(billing.invoices()).as("invoices after the faults").hasSizeGreaterThan(issued.size());

        long endMs = run.nowMs() + JOB_PERIOD.multipliedBy(10).toMillis();
        while (run.nowMs() < endMs) {
            assertThat(billing.invoices())
                    .as("invoice numbers while the job runs")
                    .doesNotHaveDuplicates()
                    .isSorted();
            run.sleep(PAUSE_BESIDE_JOB);
        }
    }

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            webServer = true,
            faults = "application",
            seeds = "1")
    void shouldServeEveryCustomerWhenTheClusterHasRecovered(Instances apps, Run run) {
        BillingClient billing = new BillingClient("app");
        while (!run.isOver()) {
            attempt(run, () -> billing.total("customer-" + run.nowMs()));
            run.sleep(SECOND);
        }
        apps.awaitRecovery();
        run.sleep(CLIENT_RECOVERY);

        for (Instance app : apps.all()) {
            BillingClient instance = new BillingClient(app.name());
            for (int i = 0; i < 20; i++) {
                String customer = "customer-" + i;
                assertThatCode(() -> instance.total(customer))
                        .as("%s reads the account of %s", app.name(), customer)
                        .doesNotThrowAnyException();
            }
        }
    }

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            webServer = true,
            faults = "application",
            seeds = "1")
    void shouldServeCurrentPricesWhenTheFaultsAreOver(Instances apps, Run run) {
        BillingClient billing = new BillingClient("app");
        for (int i = 0; i < PRODUCTS && !run.isOver(); i++) {
            String product = "product-" + i;
            attempt(run, () -> billing.price(product));
            run.sleep(SECOND);
            attempt(run, () -> billing.changePrice(product, PriceRepository.LIST_PRICE + 10));
        }
        apps.awaitRecovery();
        run.sleep(CLIENT_RECOVERY.plusMinutes(1)); // a late write and its TTL, or a TTL and 60s of clock skew

        BillingClient later = new BillingClient("app");
        for (int i = 0; i < PRODUCTS; i++) {
            String product = "product-" + i;
            assertThat(later.price(product)).as("price of %s", product).isEqualTo(later.storedPrice(product));
        }
    }

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            webServer = true,
            faults = "application",
            seeds = "1")
    void shouldPrintTheNewAddressWhenItsChangeHasSucceeded(Instances apps, Run run) {
        BillingClient first = new BillingClient("app-1");
        BillingClient second = new BillingClient("app-2");
        for (int i = 1; !run.isOver(); i++) {
            String customer = "customer-" + i;
            if (!attempt(run, () -> moveAndCheckLabel(run, first, second, customer))) {
                run.sleep(SECOND);
            }
        }
        apps.awaitRecovery();
        run.sleep(CLIENT_RECOVERY);
        moveAndCheckLabel(run, first, second, "newcomer");
    }

    /** Changes an address through one instance while the other reads its label. */
    private static void moveAndCheckLabel(Run run, BillingClient first, BillingClient second, String customer) {
        first.move(customer, "Old Street");
        CompletableFuture<Boolean> reader = concurrently(run, () -> second.label(customer));
        first.move(customer, "New Street");
        reader.join();
        run.sleep(SECOND); // Spring writes to the cache asynchronously
        assertThat(first.label(customer)).as("label of %s", customer).endsWith("New Street");
    }

    @SimulatedApplication(
            value = BillingApplication.class,
            instances = 2,
            webServer = true,
            faults = "application",
            seeds = "1")
    void shouldCountEveryTopUpAndRejectNoneWhenTheFaultsAreOver(Instances apps, Run run) {
        List<BillingClient> clients = List.of(new BillingClient("app-1"), new BillingClient("app-2"));
        while (!attempt(run, () -> clients.get(0).move("regular", "Old Street"))) {
            run.sleep(SECOND);
        }
        long accepted = 0;
        while (!run.isOver()) {
            accepted += topUpAtOnce(run, clients, "regular");
            run.sleep(SECOND);
        }
        apps.awaitRecovery();
        run.sleep(CLIENT_RECOVERY);

        List<BillingClient> later = List.of(new BillingClient("app-1"), new BillingClient("app-2"));
        assertThat(later.get(0).credit("regular")).as("credit in cents").isGreaterThanOrEqualTo(accepted);
        for (int i = 0; i < 10; i++) {
            String customer = "customer-" + i;
            later.get(0).move(customer, "Old Street");
            assertThat(topUpAtOnce(run, later, customer))
                    .as("concurrent top-ups of %s", customer)
                    .isEqualTo(2);
        }
    }

    /** Adds one cent through each client, and returns the number of requests that succeeded. */
    private static long topUpAtOnce(Run run, List<BillingClient> clients, String customer) {
        List<CompletableFuture<Boolean>> requests = clients.stream()
                .map(client -> concurrently(run, () -> client.topUp(customer, 1)))
                .toList();
        return requests.stream().filter(CompletableFuture::join).count();
    }

    private static CompletableFuture<Boolean> concurrently(Run run, Runnable request) {
        return CompletableFuture.supplyAsync(() -> attempt(run, request), task -> new Thread(task).start());
    }

    /** Sends a request that may fail, because a fault may be active. Returns true if it succeeded. */
    private static boolean attempt(Run run, Runnable request) {
        try {
            request.run();
            return true;
        } catch (RestClientException e) {
            run.reached("request-failed");
            return false;
        }
    }
}
