package io.clusterjar.vectorset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the vector set commands. */
final class VectorCommands implements CommandGroup {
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

    @Override
    public CommandDefinition[] definitions() {
        return Command.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((Command) definition) {
            case VADD -> new Addition(call).run();
            case VCARD -> Reads.size(call);
            case VDIM -> Reads.dimensions(call);
            case VEMB -> Reads.vector(call);
            case VGETATTR -> Reads.attributes(call);
            case VINFO -> Reads.info(call);
            case VISMEMBER -> Replies.bool(call, Reads.element(call) != null);
            case VLINKS -> Reads.links(call);
            case VRANDMEMBER -> Listings.random(call);
            case VRANGE -> Listings.range(call);
            case VREM -> Writes.remove(call);
            case VSETATTR -> Writes.setAttributes(call);
            case VSIM -> new SimilaritySearch(call).run();
        };
    }
}
