package io.clusterjar.engine.acl;

import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandSpec;
import java.util.List;
import java.util.Objects;

/**
 * A placeholder for every command and category, with which rules can be read before a node exists. Such a {@link User}
 * knows its passwords, patterns and the text of its command rules, but cannot check a request.
 */
public enum AnyCommand implements AclTargets, AclTarget {
    INSTANCE;

    @Override
    public AclTarget find(String name) {
        return this;
    }

    @Override
    public List<AclTarget> commands() {
        return List.of(this);
    }

    @Override
    public boolean hasDatabaseRules() {
        return true;
    }

    @Override
    public int category(String name) {
        return spec().categories();
    }

    @Override
    public int number() {
        return 0;
    }

    @Override
    public CommandSpec spec() {
        return Objects.requireNonNull(CommandCatalogue.REDIS_7_2.findByName("ping"));
    }

    @Override
    public List<AclTarget> children() {
        return List.of();
    }
}
