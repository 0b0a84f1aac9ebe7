package com.example.billing;

import io.clusterjar.simulation.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.context.annotation.Bean;

/** The SQL database, in memory. It needs no locks, because simulated threads switch only where they block. */
final class FakeDatabase implements InvoiceRepository, PriceRepository {
    static final long LIST_PRICE = 100;
    private static final Duration RENDERING = Duration.ofSeconds(2);

    private final Run run;
    private final List<Long> invoices = new ArrayList<>();
    private final Map<String, Long> prices = new HashMap<>();
    private long fencingToken;

    /** Gives every instance the database of its run, which also survives a restart. */
    static class Beans {
        @Bean
        FakeDatabase database(Run run) {
            return run.shared(FakeDatabase.class, () -> new FakeDatabase(run));
        }
    }

    private FakeDatabase(Run run) {
        this.run = run;
    }

    static FakeDatabase of(Run run) {
        return new Beans().database(run);
    }

    List<Long> invoices() {
        return List.copyOf(invoices);
    }

    @Override
    public long lastNumber() {
        return invoices.stream().mapToLong(Long::longValue).max().orElse(0);
    }

    @Override
    public void insert(long number) {
        run.sleep(RENDERING);
        invoices.add(number);
    }

    @Override
    public long nextFencingToken() {
        return ++fencingToken;
    }

    @Override
    public boolean insertIfCurrent(long number, long token) {
        run.sleep(RENDERING);
        return token == fencingToken && invoices.add(number);
    }

    @Override
    public long find(String product) {
        return prices.getOrDefault(product, LIST_PRICE);
    }

    @Override
    public void save(String product, long cents) {
        prices.put(product, cents);
    }
}
