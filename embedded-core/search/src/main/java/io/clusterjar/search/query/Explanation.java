package io.clusterjar.search.query;

import java.util.List;

/** A step of a score's calculation, as EXPLAINSCORE shows it. */
public record Explanation(String text, List<Explanation> children) {}
