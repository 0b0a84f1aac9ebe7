package io.clusterjar.vectorset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.config.ModuleParameter;
import io.clusterjar.engine.module.ModuleContext;
import io.clusterjar.engine.module.ModuleInstance;
import java.util.List;

/** Dispatches the vector set commands of one node, and numbers its sets. */
final class VectorCommands implements ModuleInstance, CommandGroup {
    /** With {@code no}, every {@code VSIM} is exact. Redis has no such parameter. */
    static final ModuleParameter APPROXIMATE_SEARCH = ModuleParameter.flag("vectorset-approximate-search", true);

    private enum Command implements CommandDefinition {
        VADD,
        VCARD,
        VDIM,
        VEMB,
        VGETATTR,
        VINFO,
        VISMEMBER,
        VLINKS,
        VRANDMEMBER,
        VRANGE,
        VREM,
        VSETATTR,
        VSIM
    }

    private final ModuleContext context;
    private long uids;

    VectorCommands(ModuleContext context) {
        this.context = context;
    }

    @Override
    public List<CommandGroup> commands() {
        return List.of(this);
    }

    @Override
    public void reset() {
        uids = 0;
    }

    private long nextUid() {
        return uids++;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Command.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((Command) definition) {
            case VADD -> new Addition(call, this::nextUid).run();
            case VCARD -> Reads.size(call);
            case VDIM -> Reads.dimensions(call);
            case VEMB -> Reads.vector(call);
            case VGETATTR -> Reads.attributes(call);
            case VINFO -> Reads.info(call, this::nextUid);
            case VISMEMBER -> Replies.bool(call, Reads.element(call) != null);
            case VLINKS -> Reads.links(call);
            case VRANDMEMBER -> Listings.random(call);
            case VRANGE -> Listings.range(call);
            case VREM -> Writes.remove(call);
            case VSETATTR -> Writes.setAttributes(call);
            case VSIM -> new SimilaritySearch(call, context.config().modules().flag(APPROXIMATE_SEARCH)).run();
        };
    }
}
