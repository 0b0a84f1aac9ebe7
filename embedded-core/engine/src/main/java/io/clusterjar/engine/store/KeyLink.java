package io.clusterjar.engine.store;

import java.util.List;

/**
 * One end of a link between two keys, such as a compaction rule. The link is active if both keys report it. All texts
 * have one character per byte.
 *
 * @param command creates the link; empty at the target's end
 * @param before precedes the creation of the first link of this source
 * @param after follows the creation of its last link
 */
public record KeyLink(
        String source, String target, List<String> command, List<List<String>> before, List<List<String>> after) {}
