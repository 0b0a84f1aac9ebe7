package io.clusterjar.engine.admin;

import io.clusterjar.engine.core.Connection;

/** A builder for the reply to {@code INFO}. */
public final class InfoText {
    private static final String[] UNITS = {"B", "K", "M", "G", "T"};

    private final StringBuilder text = new StringBuilder(1024);
    private final Connection client;

    public InfoText(Connection client) {
        this.client = client;
    }

    /** Returns the requesting client, for which addresses must be translated. */
    public Connection client() {
        return client;
    }

    void title(String title) {
        text.append(text.length() == 0 ? "" : "\r\n").append("# ").append(title).append("\r\n");
    }

    public InfoText add(String name, String value) {
        text.append(name).append(':').append(value).append("\r\n");
        return this;
    }

    public InfoText add(String name, long value) {
        text.append(name).append(':').append(value).append("\r\n");
        return this;
    }

    /** Adds a value with two decimals. */
    public InfoText add(String name, double value) {
        return add(name, decimal(value));
    }

    /** Adds a size and its {@code _human} variant. */
    public InfoText bytes(String name, long bytes) {
        return add(name, bytes).add(name + "_human", human(bytes));
    }

    /** Formats a value with two decimals. */
    public static String decimal(double value) {
        long hundredths = Math.round(Math.abs(value) * 100);
        long rest = hundredths % 100;
        return (value < 0 && hundredths > 0 ? "-" : "") + hundredths / 100 + (rest < 10 ? ".0" : ".") + rest;
    }

    /** Formats a size such as {@code 1.50M}. */
    public static String human(long bytes) {
        if (bytes < 1024) {
            return bytes + "B";
        }
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        return decimal(value) + UNITS[unit];
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
