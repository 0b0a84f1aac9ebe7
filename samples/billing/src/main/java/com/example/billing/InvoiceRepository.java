package com.example.billing;

/** The invoices in the SQL database. Each method is one transaction. */
public interface InvoiceRepository {
    /** Returns the highest invoice number, or 0. */
    long lastNumber();

    /** Renders and stores an invoice. */
    void insert(long number);

    /** Increments the fencing token and returns it, which invalidates all earlier tokens. */
    long nextFencingToken();

    /** Renders and stores an invoice, unless a later token exists at the commit. Returns true if it was stored. */
    boolean insertIfCurrent(long number, long fencingToken);
}
