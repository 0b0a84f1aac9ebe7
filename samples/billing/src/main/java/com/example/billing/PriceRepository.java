package com.example.billing;

/** The prices in the SQL database, in cents. */
public interface PriceRepository {
    /** Returns the price of a product. */
    long find(String product);

    /** Changes the price of a product. */
    void save(String product, long cents);
}
