package io.clusterjar.search.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.index.SearchConfig;
import io.clusterjar.search.index.SearchVersion;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies to all commands of the module the error texts of the node's version, and {@code search-on-oom}. */
public final class ModuleBoundary {
    private static final Set<String> QUERIES = Set.of("FT_SEARCH", "FT_AGGREGATE", "FT_HYBRID", "FT_PROFILE");

    private final SearchConfig config;
    private final BooleanSupplier isAboveMaxMemory;

    public ModuleBoundary(SearchConfig config, BooleanSupplier isAboveMaxMemory) {
        this.config = config;
        this.isAboveMaxMemory = isAboveMaxMemory;
    }

    /** Wraps the handlers of the requests of clients and of other shards. */
    public CommandGroup around(CommandGroup group) {
        return new CommandGroup() {
            @Override
            public CommandDefinition[] definitions() {
                return group.definitions();
            }

            @Override
            public int flags(CommandDefinition definition, Args args, int commandFlags) {
                return group.flags(definition, args, commandFlags);
            }

            @Override
            public CallOutcome run(CommandDefinition definition, Call call) {
                return rewordErrors(call, () -> {
                    checkMemory(definition);
                    return group.run(definition, call);
                });
            }
        };
    }

    /** Wraps the mergers, which reply after the handler has returned. */
    public Shards around(Shards shards) {
        return new Shards() {
            @Override
            public @Nullable Step step() {
                return shards.step();
            }

            @Override
            public boolean isLocal(Call call) {
                return shards.isLocal(call);
            }

            @Override
            public void requireAvailable(Call call) {
                shards.requireAvailable(call);
            }

            @Override
            public CallOutcome gather(Call call, Merger merger) {
                return shards.gather(call, rewording(merger));
            }

            @Override
            public CallOutcome broadcast(Call call, Merger merger) {
                return shards.broadcast(call, rewording(merger));
            }
        };
    }

    private Shards.Merger rewording(Shards.Merger merger) {
        return (call, replies) -> rewordErrors(call, () -> merger.reply(call, replies));
    }

    private void checkMemory(CommandDefinition definition) {
        if (QUERIES.contains(definition.name()) && config.failsOnOom() && isAboveMaxMemory.getAsBoolean()) {
            throw new CommandError("Not enough memory available to execute the query");
        }
    }

    /** Runs a handler, which can throw its error or write it. */
    private CallOutcome rewordErrors(Call call, Supplier<CallOutcome> handler) {
        SearchVersion version = config.version();
        if (version == SearchVersion.V8_0) {
            return handler.get();
        }
        RespWriter out = call.reply().out();
        int start = out.length();
        CallOutcome outcome;
        try {
            outcome = handler.get();
        } catch (CommandError e) {
            throw new CommandError(version.errorText(e.text()));
        }
        if (out.length() > start && out.buffer()[start] == '-') {
            String text = Bytes.text(out.buffer(), start + 1, out.length() - start - "-\r\n".length());
            out.truncate(start);
            out.error(version.errorText(text));
        }
        return outcome;
    }
}
