package io.clusterjar.engine.config;

import io.clusterjar.engine.config.RedisConfParser.Line;
import io.clusterjar.engine.profile.ConfigFeature;
import io.clusterjar.engine.util.Bytes;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes the ACL rules for modules that a node starts without. */
public final class ModuleRules {
    /** A rule for a command or category, alone or at either end of a selector. */
    private static final Pattern RULE =
            Pattern.compile("(?<=\\s|\\s\\()[+-](@?)([\\w.-]+)(\\|[\\w.-]+)?(?=\\)?(\\s|$))");

    private ModuleRules() {}

    /**
     * Returns a {@code user} line without its rules for absent modules, and any other line unchanged.
     *
     * @param skipsModules true if an empty {@code loadmodule} overrides those of the files
     * @param removed receives each removed rule
     */
    public static Line removeAbsent(Line line, ServerConfig config, boolean skipsModules, Consumer<String> removed) {
        if (!line.text().stripLeading().regionMatches(true, 0, "user", 0, "user".length())) {
            return line;
        }
        StringBuilder kept = new StringBuilder();
        Matcher rule = RULE.matcher(line.text());
        while (rule.find()) {
            if (isAbsent(
                    config,
                    skipsModules,
                    !rule.group(1).isEmpty(),
                    rule.group(2).toLowerCase(Locale.ROOT))) {
                removed.accept(Bytes.fromByteString(rule.group()));
                rule.appendReplacement(kept, "");
            }
        }
        return new Line(line.source(), line.number(), rule.appendTail(kept).toString());
    }

    private static boolean isAbsent(ServerConfig config, boolean skipsModules, boolean isCategory, String name) {
        KnownModule owner = isCategory ? KnownModule.ofAclCategory(name) : KnownModule.ofCommand(name);
        if (owner != null && config.modules().isRequested(owner.id())) {
            return false;
        } else if (owner == KnownModule.VECTOR_SET && config.profile().has(ConfigFeature.BUILT_IN_VECTOR_SETS)) {
            return true;
        }
        return skipsModules && (owner != null || (!isCategory && name.contains(".")));
    }
}
