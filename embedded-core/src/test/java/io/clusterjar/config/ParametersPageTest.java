package io.clusterjar.config;

import io.clusterjar.testing.Page;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/configuration-parameters.md} tells of every parameter of Redis 7.2 what it does here. */
class ParametersPageTest {
    @Test
    void shouldBeTrue() throws IOException {
        List<String> acting = new ArrayList<>();
        Map<String, List<String>> refused = new TreeMap<>();
        Map<String, List<String>> idle = new TreeMap<>();
        for (ConfigKey key : ConfigKey.values()) {
            String refusal = WithoutEffect.refusal(key);
            String excuse = WithoutEffect.excuse(key);
            String name = "`" + key.configName() + "`";
            if (refusal != null) {
                refused.computeIfAbsent(refusal, none -> new ArrayList<>()).add(name);
            } else if (excuse != null) {
                idle.computeIfAbsent(excuse, none -> new ArrayList<>()).add(name);
            } else {
                acting.add(name);
            }
        }
        StringBuilder page = new StringBuilder("""
                # Parameters

                Every parameter of Redis 7.2, in `CONFIG`, a builder's `config(..)` and an annotation's `config`. All are known, with Redis' ranges, defaults and errors. A test writes this page and
                keeps it true. [Settings](settings.md) covers files and the differences between engines.

                ## Those that act as in Redis

                """);
        page.append(String.join(", ", acting)).append("\n\n## Those that take no other value than their default\n\n");
        table(page, refused);
        page.append("\n## Those that are taken and show nowhere\n\n");
        table(page, idle);
        Page.check("reference/configuration-parameters.md", page.toString());
    }

    private static void table(StringBuilder page, Map<String, List<String>> reasons) {
        page.append("| parameters | why |\n|---|---|\n");
        reasons.forEach((reason, names) -> page.append("| " + String.join(", ", names) + " | " + reason + " |\n"));
    }
}
