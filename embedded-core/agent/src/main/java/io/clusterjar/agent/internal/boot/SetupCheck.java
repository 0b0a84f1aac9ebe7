package io.clusterjar.agent.internal.boot;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Detects a JVM that cannot simulate applications, and describes how to configure it. */
public final class SetupCheck {
    private static final String CORE_CLASS = "io.clusterjar.RedisDeployment";

    private SetupCheck() {}

    /** Throws if a class of the application or of clusterjar is on the module path. */
    public static void requireUnnamedModule(Class<?> type) {
        Module module = type.getModule();
        if (module.isNamed() && ClassLoader.getSystemClassLoader().equals(type.getClassLoader())) {
            throw new IllegalStateException("Simulated applications run on the class path, but " + module
                    + " is on the module path.\n"
                    + "  Maven, in Surefire's <configuration>: <useModulePath>false</useModulePath>\n"
                    + "  Gradle: tasks.test { modularity.inferModulePath.set(false) }\n"
                    + "  IDE: turn off the module path in the run configuration");
        }
    }

    /** Throws unless the system class loader, which loads every Java agent, also loads the core. */
    public static void requireClassPath() {
        ClassLoader system = ClassLoader.getSystemClassLoader();
        try {
            requireUnnamedModule(Class.forName(CORE_CLASS, false, system));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "Simulated applications need clusterjar on the JVM's own class path, but the test runner uses a"
                            + " separate class loader. With Maven, remove Surefire's forkCount=0 or"
                            + " useSystemClassLoader=false. With JUnit's console launcher, pass the class path to java.",
                    e);
        }
        requireUnnamedModule(Agent.class);
    }

    static String missingAgent() {
        String version = Agent.class.getPackage().getImplementationVersion();
        return missingAgent(Objects.requireNonNullElse(version, "VERSION"), location());
    }

    static String missingAgent(String version, String location) {
        String jar = "clusterjar-agent-" + version + ".jar";
        String path = location.endsWith(".jar") ? location : "/path/to/" + jar;
        return "Simulating an application needs clusterjar's Java agent, but this JVM was started without it."
                + " Add one line:\n"
                + "  Maven, in <properties> (or in Surefire's <argLine>, if you have one):\n"
                + "    <argLine>\"-javaagent:${settings.localRepository}/io/clusterjar/clusterjar-agent/" + version
                + "/" + jar + "\"</argLine>\n"
                + "  Gradle, in build.gradle.kts:\n"
                + "    tasks.test { doFirst { (this as Test).jvmArgs(\"-javaagent:\" + classpath.first {"
                + " it.name.startsWith(\"clusterjar-agent\") }) } }\n"
                + "  IDE, in the VM options of the run configuration:\n"
                + "    \"-javaagent:" + path + "\"";
    }

    /** Returns the message for an installation that has failed. */
    public static String unsupportedJdk(@Nullable Throwable cause) {
        return "clusterjar-agent cannot simulate applications on " + System.getProperty("java.vm.name") + " "
                + Runtime.version() + ", so run these tests on a HotSpot JDK 25 to 27, or upgrade clusterjar (cause: "
                + String.valueOf(cause).lines().findFirst().orElse("") + ")";
    }

    private static String location() {
        CodeSource source = Agent.class.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            return "";
        }
        try {
            return Path.of(source.getLocation().toURI()).toString();
        } catch (URISyntaxException | IllegalArgumentException notAFileUri) {
            return source.getLocation().getPath();
        }
    }
}
