package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The files of the nodes or of the sentinels as a real server reads them, without the builder's options. */
final class ServerFiles {
    private final List<Directive> directives;
    private final ServerConfig parameters;
    private final @Nullable UserFile aclFile;

    /**
     * The default user.
     *
     * @param line the location and masked text of its definition, or null if the files leave it open
     */
    record DefaultUser(UserRules rules, @Nullable String line) {}

    /** @param parameters resolves the names and aliases of parameters */
    ServerFiles(List<Directive> directives, ServerConfig parameters, @Nullable UserFile aclFile) {
        this.directives = List.copyOf(directives);
        this.parameters = parameters;
        this.aclFile = aclFile;
    }

    boolean hasDirectives() {
        return !directives.isEmpty();
    }

    List<Directive> named(String name) {
        return directives.stream().filter(line -> line.name().equals(name)).toList();
    }

    /** Returns the line that determines a parameter, or null if there is none or its value is empty. */
    @Nullable
    Directive last(ConfigKey key) {
        Directive last = null;
        for (Directive directive : directives) {
            last = parameters.find(directive.name()) == key ? directive : last;
        }
        return last == null || last.argument(0).isEmpty() ? null : last;
    }

    boolean has(ConfigKey key, String value) {
        Directive line = last(key);
        return line != null && line.argument(0).equalsIgnoreCase(value);
    }

    boolean hasTlsPort() {
        return last(ConfigKey.TLS_PORT) != null && !has(ConfigKey.TLS_PORT, "0");
    }

    /** Returns the line {@code port 0} if the server accepts only TLS connections, or else null. */
    @Nullable
    Directive tlsOnly() {
        return hasTlsPort() && has(ConfigKey.PORT, "0") ? last(ConfigKey.PORT) : null;
    }

    /** Returns the default user. As in Redis, an ACL file or a {@code user} line overrides {@code requirepass}. */
    DefaultUser defaultUser() {
        if (aclFile != null) {
            List<String> lines = ConfigFile.text(aclFile).lines();
            for (int i = 0; i < lines.size(); i++) {
                List<String> words = List.of(lines.get(i).strip().split(" +"));
                if (words.size() > 1 && words.subList(0, 2).equals(List.of("user", "default"))) {
                    return new DefaultUser(
                            new UserRules(words.subList(2, words.size())),
                            aclFile + ":" + (i + 1) + ": user default ***");
                }
            }
            return unrestricted("nopass", null);
        }
        for (Directive user : named("user")) {
            if (user.argument(0).equals("default")) {
                return new DefaultUser(UserRules.of(user), user.masked());
            }
        }
        Directive required = last(ConfigKey.REQUIREPASS);
        return required == null
                ? unrestricted("nopass", null)
                : unrestricted(">" + required.line().arguments().get(0), required.masked());
    }

    private static DefaultUser unrestricted(String passwordRule, @Nullable String line) {
        return new DefaultUser(new UserRules(List.of("on", passwordRule, "~*", "&*", "+@all")), line);
    }
}
