package io.clusterjar.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterjar.RedisDeployment;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnnotationBinderTest {
    @Retention(RetentionPolicy.RUNTIME)
    @interface Declared {
        int replicas() default 1;

        String[] config() default {};

        String password() default "";

        int[] ports() default {};
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface WithUnboundAttribute {
        int quorum() default 0;
    }

    @Declared(config = "requirepass=\"\"")
    static class EmptyPassword {}

    @Declared(config = "requirepass=secret")
    static class PasswordInConfig {}

    @Declared(
            password = "secret",
            config = {"masteruser=repl", "masterauth=pw", "user=repl on >pw ~* &* +@all"})
    static class ReplicationUser {}

    @Declared(config = {"masteruser=repl", "masterauth=pw", "user=repl on >pw ~* &* +@all", "requirepass=secret"})
    static class ReplicationUserAndPasswordInConfig {}

    @Declared(ports = 7000)
    @WithUnboundAttribute
    static class FirstPort {}

    @Test
    void shouldHaveNoPasswordWhenRequirepassIsAnEmptyQuotedValue() {
        assertPasswords(EmptyPassword.class, "", "");
    }

    @Test
    void shouldReplicateWithThePasswordWhenConfigSetsIt() {
        assertPasswords(PasswordInConfig.class, "secret", "secret");
    }

    @Test
    void shouldKeepMasterauthWhenReplicasLogInAsAnotherUser() {
        assertPasswords(ReplicationUser.class, "secret", "pw");
        assertPasswords(ReplicationUserAndPasswordInConfig.class, "secret", "pw");
    }

    @Test
    void shouldListThePortOfEveryNodeWhenOnlyTheFirstIsDeclared() {
        assertThat(bind(FirstPort.class).fixedPorts()).containsExactly(7000, 7001);
    }

    @Test
    void shouldNotPrintThePassword() {
        assertThat(bind(ReplicationUser.class).toString()).contains("password").doesNotContain("secret");
    }

    @Test
    void shouldFailWhenNothingBindsAnAttribute() {
        WithUnboundAttribute annotation = FirstPort.class.getAnnotation(WithUnboundAttribute.class);

        assertThatIllegalStateException()
                .isThrownBy(() -> AnnotationBinder.bind(DeploymentMode.CLUSTER, annotation))
                .withMessageEndingWith("quorum() is bound to no option of a cluster");
    }

    private static DeploymentDescription bind(Class<?> type) {
        return AnnotationBinder.bind(DeploymentMode.STANDALONE, type.getAnnotation(Declared.class));
    }

    private static void assertPasswords(Class<?> type, String password, String masterauth) {
        try (RedisDeployment redis = bind(type).builder().startStepped(1)) {
            assertThat(redis.password()).isEqualTo(password);
            assertThat(redis.node(1).execute("CONFIG", "GET", "masterauth"))
                    .isEqualTo(List.of("masterauth", masterauth));
        }
    }
}
