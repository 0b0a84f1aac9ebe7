package io.clusterjar.engine.command.geo;

/** The argument layouts of the geospatial search commands. */
enum SearchForm {
    /** {@code GEORADIUS key longitude latitude radius unit ...}. */
    RADIUS(1, 6, true),
    RADIUS_RO(1, 6, false),
    /** {@code GEORADIUSBYMEMBER key member radius unit ...}. */
    RADIUS_BY_MEMBER(1, 5, true),
    RADIUS_BY_MEMBER_RO(1, 5, false),
    /** {@code GEOSEARCH key ...}. */
    SEARCH(1, 2, false),
    /** {@code GEOSEARCHSTORE destination source ...}. */
    SEARCH_STORE(2, 3, false);

    /** Argument index of the source key. */
    final int sourceArg;
    /** Argument index of the first option. */
    final int firstOption;
    /** True if {@code STORE key} and {@code STOREDIST key} are accepted. */
    final boolean allowsStore;

    SearchForm(int sourceArg, int firstOption, boolean allowsStore) {
        this.sourceArg = sourceArg;
        this.firstOption = firstOption;
        this.allowsStore = allowsStore;
    }

    boolean isSearch() {
        return this == SEARCH || this == SEARCH_STORE;
    }

    boolean isByMember() {
        return this == RADIUS_BY_MEMBER || this == RADIUS_BY_MEMBER_RO;
    }
}
