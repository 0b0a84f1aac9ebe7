package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.Locale;
import java.util.Objects;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** The default time zone and locales that one process has set. Until it sets them, it uses those of the JVM. */
public final class RegionalDefaults {
    private @Nullable TimeZone zone;
    private @Nullable Locale locale;
    private @Nullable Locale displayLocale;
    private @Nullable Locale formatLocale;

    private RegionalDefaults() {}

    /** Registers the rules. */
    public static void register(Rules rules) {
        Class<?> hooks = RegionalDefaults.class;
        String category = "Ljava/util/Locale$Category;";
        rules.skipIf("java/util/TimeZone.setDefault(Ljava/util/TimeZone;)V", hooks, "setZone");
        rules.replaceIf("java/util/TimeZone.getDefaultRef()Ljava/util/TimeZone;", hooks, "hasZone", "zone");
        rules.skipIf("java/util/Locale.setDefault(Ljava/util/Locale;)V", hooks, "setLocale");
        rules.skipIf("java/util/Locale.setDefault(" + category + "Ljava/util/Locale;)V", hooks, "setLocale");
        rules.replaceIf("java/util/Locale.getDefault()Ljava/util/Locale;", hooks, "hasLocale", "locale");
        rules.replaceIf(
                "java/util/Locale.getDefault(" + category + ")Ljava/util/Locale;", hooks, "hasLocale", "locale");
    }

    public static boolean setZone(@Nullable TimeZone zone) {
        RegionalDefaults own = own(Task.running());
        if (own != null) {
            own.zone = zone == null ? null : (TimeZone) zone.clone();
        }
        return own != null;
    }

    public static boolean hasZone() {
        return zone() != null;
    }

    public static @Nullable TimeZone zone() {
        RegionalDefaults own = own(Task.current());
        return own == null ? null : own.zone;
    }

    public static boolean setLocale(Locale locale) {
        RegionalDefaults own = own(Task.running());
        if (own != null) {
            own.locale = Objects.requireNonNull(locale);
            own.displayLocale = locale;
            own.formatLocale = locale;
        }
        return own != null;
    }

    public static boolean setLocale(Locale.Category category, Locale locale) {
        RegionalDefaults own = own(Task.running());
        if (own != null && category.equals(Locale.Category.DISPLAY)) {
            own.displayLocale = Objects.requireNonNull(locale);
        } else if (own != null) {
            own.formatLocale = Objects.requireNonNull(locale);
        }
        return own != null;
    }

    public static boolean hasLocale() {
        return locale() != null;
    }

    public static boolean hasLocale(Locale.Category category) {
        return locale(category) != null;
    }

    public static @Nullable Locale locale() {
        RegionalDefaults own = own(Task.current());
        return own == null ? null : own.locale;
    }

    public static @Nullable Locale locale(Locale.Category category) {
        RegionalDefaults own = own(Task.current());
        if (own == null) {
            return null;
        }
        return category.equals(Locale.Category.DISPLAY) ? own.displayLocale : own.formatLocale;
    }

    private static @Nullable RegionalDefaults own(@Nullable Task task) {
        return task == null ? null : task.process().attachment(RegionalDefaults.class, _ -> new RegionalDefaults());
    }
}
