package io.clusterjar.search.index;

import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.engine.config.ServerConfig;

/** The current values of a node's {@link Parameter}s. */
public final class SearchConfig {
    private final ServerConfig config;

    SearchConfig(ServerConfig config) {
        this.config = config;
    }

    public SearchVersion version() {
        return SearchVersion.of(config.profile());
    }

    public int defaultDialect() {
        return (int) number(Parameter.DEFAULT_DIALECT);
    }

    public int minPrefix() {
        return (int) number(Parameter.MINPREFIX);
    }

    public int minStemLength() {
        return (int) number(Parameter.MINSTEMLEN);
    }

    public int minPhoneticLength() {
        return (int) number(Parameter.MIN_PHONETIC_TERM_LEN);
    }

    public int maxPrefixExpansions() {
        return (int) number(Parameter.MAXPREFIXEXPANSIONS);
    }

    public long maxSearchResults() {
        return number(Parameter.MAXSEARCHRESULTS);
    }

    public long maxAggregateResults() {
        return number(Parameter.MAXAGGREGATERESULTS);
    }

    public long timeoutMs() {
        return number(Parameter.TIMEOUT);
    }

    public long cursorMaxIdleMs() {
        return number(Parameter.CURSOR_MAX_IDLE);
    }

    public int indexCursorLimit() {
        return (int) number(Parameter.INDEX_CURSOR_LIMIT);
    }

    public int tanhFactor() {
        return (int) number(Parameter.BM25STD_TANH_FACTOR);
    }

    public int multiTextSlop() {
        return (int) number(Parameter.MULTI_TEXT_SLOP);
    }

    public boolean allowsUnstableFeatures() {
        return config.modules()
                .text(Parameter.ENABLE_UNSTABLE_FEATURES.definition())
                .equals("yes");
    }

    public boolean failsOnTimeout() {
        return config.modules().text(Parameter.ON_TIMEOUT.definition()).equals("fail");
    }

    /** Returns the budget of a command with a {@code TIMEOUT} option, or of one without if the value is negative. */
    public StepBudget budget(long timeoutMs) {
        return Timeouts.budget(timeoutMs < 0 ? timeoutMs() : timeoutMs);
    }

    private long number(Parameter parameter) {
        return config.modules().number(parameter.definition());
    }
}
