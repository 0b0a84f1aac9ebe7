package io.clusterjar.search.aggregate;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.expression.ExpressionException;
import io.clusterjar.search.index.SearchConfig;
import io.clusterjar.search.index.Timeouts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The rows of one reply. They are complete before anything is written, so that a failure can still be an error. */
public final class Batch {
    private final List<List<Map.Entry<String, Datum>>> rows = new ArrayList<>();
    private final List<String> warnings;
    private final List<Map.Entry<String, Long>> stageCounts;
    private final boolean countsAhead;
    private long countAtFirstRow;
    private final long countAtEnd;
    private boolean isLast;

    /**
     * Pulls rows from a pipeline. After the first row, a failed expression ends the result with a warning. So does a
     * timeout, unless the configuration makes it an error.
     *
     * @param warnsOfTimeout true if every timeout is a warning, also one before the first row or on a shard
     * @throws CommandError for any other failure
     */
    Batch(Pipeline pipeline, long maxRows, Work work, SearchConfig config, boolean warnsOfTimeout) {
        countsAhead = pipeline.countsAhead();
        warnings = new ArrayList<>(pipeline.warnings());
        if (warnings.contains(Timeouts.ERROR) && !warnsOfTimeout) {
            throw Timeouts.error();
        }
        pipeline.resetCount();
        try {
            while (!isLast && rows.size() < maxRows) {
                if (work.hasTimedOut() && !rows.isEmpty()) {
                    warn(Timeouts.ERROR);
                    break;
                }
                pull(pipeline);
            }
        } catch (ExpressionException failure) {
            if (rows.isEmpty()) {
                throw failure.error();
            }
            endWithWarning(config.version().errorText(failure.error()));
        } catch (CommandError failure) {
            boolean keepsRows = warnsOfTimeout || (!rows.isEmpty() && !config.failsOnTimeout());
            if (!work.isAborted() || !keepsRows) {
                throw failure;
            }
            endWithWarning(failure.text());
        }
        countAtEnd = pipeline.count();
        stageCounts = pipeline.stageCounts();
    }

    private void endWithWarning(String text) {
        warn(text.replace('\r', ' ').replace('\n', ' '));
        isLast = true;
    }

    private void warn(String text) {
        if (!warnings.contains(text)) {
            warnings.add(text);
        }
    }

    private void pull(Pipeline pipeline) {
        List<Map.Entry<String, Datum>> row = pipeline.next();
        if (rows.isEmpty()) {
            countAtFirstRow = pipeline.count();
        }
        if (row == null) {
            isLast = true;
        } else {
            rows.add(row);
        }
    }

    /** Returns true if the pipeline has ended. A batch that is exactly full does not detect the end. */
    boolean isLast() {
        return isLast;
    }

    /** Returns the documents that were read, or the groups that were formed. */
    public long count() {
        return countAtEnd;
    }

    public List<String> warnings() {
        return warnings;
    }

    /** Returns the name of each stage and the number of rows that left it. */
    public List<Map.Entry<String, Long>> stageCounts() {
        return stageCounts;
    }

    /** Writes only the rows, as an array of maps. */
    public void writeRows(Reply reply) {
        reply.array(rows.size());
        rows.forEach(row -> writeFields(reply, row));
    }

    /** Writes the reply of FT.AGGREGATE. */
    public void write(Reply reply) {
        if (reply.out().version() == 2) {
            reply.array(1L + rows.size());
            reply.integer(countsAhead ? countAtEnd : countAtFirstRow);
            rows.forEach(row -> writeFields(reply, row));
            return;
        }
        reply.map(5);
        reply.status("attributes");
        reply.array(0);
        reply.status("format");
        reply.status("STRING");
        reply.status("results");
        reply.array(rows.size());
        for (List<Map.Entry<String, Datum>> row : rows) {
            reply.map(2);
            reply.status("extra_attributes");
            writeFields(reply, row);
            reply.status("values");
            reply.array(0);
        }
        reply.status("total_results");
        reply.integer(countAtEnd);
        reply.status("warning");
        reply.array(warnings.size());
        warnings.forEach(reply::status);
    }

    private static void writeFields(Reply reply, Collection<Map.Entry<String, Datum>> row) {
        reply.map(row.size());
        for (Map.Entry<String, Datum> field : row) {
            reply.bulk(field.getKey());
            writeValue(reply, field.getValue());
        }
    }

    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each value.
    private static void writeValue(Reply reply, Datum value) {
        if (value instanceof Datum.Null) {
            reply.nullBulk();
        } else if (value instanceof Datum.Items list) {
            reply.array(list.values().size());
            list.values().forEach(element -> writeValue(reply, element));
        } else if (value instanceof Datum.Fields fields) {
            writeFields(reply, fields.values().entrySet());
        } else {
            reply.bulk(value.text());
        }
    }
}
