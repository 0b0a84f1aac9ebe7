package io.clusterjar.agent.internal.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.internal.install.Installation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedirectTableTest {
    /** Fails for a rule that reflection would bypass: one for a constructor, or one that names an inheriting class. */
    @Test
    void shouldFindTheHookOfEveryRedirectOfTheApplication() {
        Rules rules = Installation.install();
        RedirectTable table = new RedirectTable(rules);

        assertThat(rules.redirectsByName.values().stream().flatMap(List::stream))
                .filteredOn(redirect -> redirect.application)
                .isNotEmpty()
                .allSatisfy(redirect -> {
                    Member target = redirect.target;
                    Class<?>[] parameters = MethodType.fromMethodDescriptorString(target.descriptor(), null)
                            .parameterArray();
                    Method method =
                            Class.forName(target.owner().replace('/', '.')).getMethod(target.name(), parameters);
                    assertThat(redirect.overloads)
                            .as("%s", target)
                            .extracting(Hook::method)
                            .contains(table.hookOf(method));
                });
    }
}
