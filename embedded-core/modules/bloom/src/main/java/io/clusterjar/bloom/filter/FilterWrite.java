package io.clusterjar.bloom.filter;

import static io.clusterjar.bloom.filter.Requests.KEY;

import io.clusterjar.bloom.filter.Filter.Outcome;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ModuleParameter;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One command that changes a filter. It is propagated as it was sent, unless a replica could get another result:
 *
 * <ul>
 *   <li>Replicas and the AOF loader use the built-in value of each parameter. A filter that was created with another
 *       value is therefore propagated as a header.
 *   <li>If the budget ends the command early, only the items before that point are propagated.
 * </ul>
 */
final class FilterWrite {
    private final Call call;
    private final Budget budget;
    private boolean usedCustomParameter;
    private @Nullable Filter created;
    private byte @Nullable [] header;

    FilterWrite(Call call) {
        this.call = call;
        budget = new Budget(call::reserveMemory);
    }

    Budget budget() {
        return budget;
    }

    /** Returns the value of a parameter that determines a property of a new filter. */
    String parameter(ModuleParameter parameter) {
        String value = call.usesModuleParameters() ? call.config().modules().text(parameter) : parameter.defaultValue();
        usedCustomParameter |= !value.equals(parameter.defaultValue());
        return value;
    }

    long number(ModuleParameter parameter) {
        return Long.parseLong(parameter(parameter));
    }

    /** Stores a new filter, to which the command may then add items. */
    <T extends Filter> T store(T filter) {
        created = filter;
        header = usedCustomParameter ? filter.header() : null;
        call.put(KEY, filter, false);
        return filter;
    }

    /** Completes a command that only creates a filter. */
    CallOutcome reserve(Filter filter) {
        store(filter);
        if (header != null) {
            call.propagateNothing();
            propagateHeader(filter, header);
        }
        return ok();
    }

    /** Signals the change, and replies. As in Redis, there is no keyspace notification. */
    CallOutcome ok() {
        signal();
        return call.reply().ok();
    }

    void signal() {
        call.signalModified(call.db(), call.args().copy(KEY));
        call.dirty(1);
    }

    /** Rejects all items. A filter that the command has created remains, as in Redis. */
    CallOutcome reject(String error) {
        if (created != null) {
            propagateItems(0, 0);
        }
        return call.reply().error(error);
    }

    /**
     * Adds the arguments from {@code first} on, and replies. A refusal by the budget ends the reply with an error.
     *
     * @param stopWhenFull true to ignore the items after the first one that does not fit
     */
    CallOutcome insert(
            int first, boolean asArray, boolean stopWhenFull, IntFunction<Outcome> add, Consumer<Outcome> reply) {
        int count = call.args().count();
        List<Outcome> outcomes = new ArrayList<>(count - first);
        CommandError refusal = null;
        try {
            for (int i = first; i < count; i++) {
                if (!call.mustObey()) {
                    budget.check();
                }
                Outcome outcome = add.apply(i);
                outcomes.add(outcome);
                if (stopWhenFull && outcome == Outcome.FULL) {
                    break;
                }
            }
        } catch (CommandError e) {
            refusal = e;
        }
        if (refusal == null && header == null) {
            signal();
        } else if (!outcomes.isEmpty() || created != null) {
            propagateItems(first, first + outcomes.size());
        }
        if (asArray) {
            call.reply().array(outcomes.size() + (refusal == null ? 0L : 1L));
        }
        // Commands that meet a full filter are propagated, and must not count as errors of the replication stream.
        outcomes.forEach(
                outcome -> reply.accept(outcome == Outcome.FULL && call.mustObey() ? Outcome.PRESENT : outcome));
        return refusal == null ? call.reply().done() : call.reply().error(refusal.text());
    }

    private void propagateItems(int first, int end) {
        signal();
        call.propagateNothing();
        if (created != null && (header != null || end == first)) {
            propagateHeader(created, header != null ? header : created.header());
        }
        if (end > first) {
            call.propagateAlso(Arrays.copyOf(call.args().toArray(), end));
        }
    }

    private void propagateHeader(Filter filter, byte[] emptyHeader) {
        Args args = call.args();
        String command = filter instanceof BloomFilter ? "BF.LOADCHUNK" : "CF.LOADCHUNK";
        call.propagateAlso(Bytes.latin1(command), args.copy(KEY), Bytes.decimal(Filter.HEADER_ITERATOR), emptyHeader);
    }
}
