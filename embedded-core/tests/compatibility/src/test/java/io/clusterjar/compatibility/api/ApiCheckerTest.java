package io.clusterjar.compatibility.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Baselines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiles two versions of a module and checks the verdict. In the tables, {@code +} means {@code public}. */
class ApiCheckerTest {
    private static final String MODULE = "module m { exports p; }";

    @TempDir
    Path directory;

    @ParameterizedTest
    @Tag("slow")
    @CsvSource(delimiter = '|', textBlock = """
            +class A {}                           | class A {}                                 | class p.T.A
            +class A {}                           | +interface A {}                            | class p.T.A
            +class A {}                           | +static class A {}                         | is public static
            +class A {}                           | +final class A {}                          | was public extensible
            +class A {}                           | +abstract class A {}                       | is public abstract
            +class A {}                           | +class A { +A(int i) {} }                  | constructor()
            +interface A {}                       | +sealed interface A {} enum B implements A {} | extensible
            +class A<X> {}                        | +class A<X extends Number> {}              | class p.T.A<X>
            +class A extends Thread {}            | +class A {}                                | extends Thread
            +interface A extends Set<Long> {}     | +interface A extends Set<Byte> {}          | Set<Long>
            +void m() {}                          | void m() {}                                | method m()
            +void m() {}                          | protected void m() {}                      | is protected
            +void m() {}                          | +static void m() {}                        | is public static
            +static void m() {}                   | +void m() {}                               | was public static
            +void m() {}                          | +final void m() {}                         | is public final
            +void m() {}                          | +void m() throws IOException {}            | method m()
            +void m() throws IOException {}       | +void m() {}                               | throws java.io
            +void m(int i) {}                     | +void m(long i) {}                         | m(int)
            +void m(int... i) {}                  | +void m(int[] i) {}                        | m(int...)
            +void m(Set<Long> s) {}               | +void m(Set<Byte> s) {}                    | Set<Long>
            +void m(Set<? super Long> s) {}       | +void m(Set<Long> s) {}                    | ? super Long
            +native Object m();                   | +native String m();                        | m(): Object
            +int f;                               | +final int f = 0;                          | is public final
            +static final int F = 1;              | +static final int F = 2;                   | = 2
            +static final String F = "a";         | +static final String F = "a".trim();       | = "a"
            +enum A { X, Y }                      | +enum A { X }                              | field Y
            +record A(int x, int y) {}            | +record A(int y, int x) {}                 | components (x, y)
            +interface A {}                       | +interface A { void m(); }                 | without a default
            +interface A {}                       | +interface A extends Runnable {}           | run()
            +interface A { default void m() {} }  | +interface A { void m(); }                 | is public abstract
            +abstract class A {}                  | +abstract class A { protected abstract void m(); } | without a
            +abstract class A {}                  | +abstract class A { abstract void m(); }   | without a default
            +@interface A {}                      | +@interface A { int v(); }                 | without a default
            +@interface A { int v(); }            | +@interface A {}                           | method v()
            +@interface A { int v() default 1; }  | +@interface A { int v(); }                 | = 1
            +@interface A { int[] v() default 1; } | +@interface A { int[] v() default 2; }    | = {2}
            @Target({TYPE, FIELD}) +@interface A {} | @Target(TYPE) +@interface A {}           | @Target FIELD
            +@interface A {}                      | @Target(TYPE) +@interface A {}             | @Target
            @Retention(RUNTIME) +@interface A {}  | +@interface A {}                           | @Retention RUNTIME
            @Inherited +@interface A {}           | +@interface A {}                           | @Inherited
            class B { +int f; } +class A extends B {} | class B {} +class A extends B {}       | field f
            +class A { +Long f(){return 1L;} }    | class B<X> { +native X f(); } +class A extends B<Long> {} | f()
            +class A { +Long f; }                 | class B<X> { +X f; } +class A extends B<Long> {} | field f
            """)
    void shouldReportTheChangeWhenItIsIncompatible(String before, String after, String expected) throws IOException {
        assertThat(compare(compile("m1", MODULE, before), compile("m2", MODULE, after)))
                .anySatisfy(problem -> assertThat(problem).contains(expected));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource(delimiter = '|', textBlock = """
            +class A {}                           | +class A implements Cloneable { +int f; +void m() {} } +class B {}
            +final class A {}                     | +class A {}
            +class A { private A() {} }           | +final class A { private A() {} }
            +final class A { +void m() {} }       | +final class A { +final void m() {} }
            +class A { +void m() {} }             | class B { +void m() {} } +class A extends B {}
            +class A { +native String toString(); } | +class A {}
            +abstract class A { A() {} }          | +abstract class A { A() {} +abstract void m(); }
            protected void m() {}                 | +void m() {}
            void m() {}                           | int f;
            +void m(int a) {}                     | @Deprecated +synchronized void m(int b) throws Error {}
            +enum A { X }                         | +enum A { X {}, Y }
            +interface A { void m(); }            | +interface A { default void m() {} static void n() {} }
            +interface A { void m(); }            | interface B { void m(); } +interface A extends B {}
            +sealed interface A {} enum B implements A {}|+sealed interface A { String name(); } enum B implements A {}
            +@interface A { int v(); }            | +@interface A { int v() default 1; int w() default 2; }
            @Target(TYPE) +@interface A {}        | @Target({TYPE, FIELD}) +@interface A {}
            +static final String F = "a = b\\n";  | +static final String F = "a = b\\n";
            """)
    void shouldReportNothingWhenTheChangeIsCompatible(String before, String after) throws IOException {
        assertThat(compare(compile("m1", MODULE, before), compile("m2", MODULE, after)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            module m { requires transitive java.sql; }                          | exports p
            module m { requires transitive java.sql; exports p to java.sql; }   | exports p
            module m { requires java.sql; exports p; }                          | requires transitive java.sql
            module n { requires transitive java.sql; exports p; }               | module m
            """)
    void shouldReportTheDirectiveWhenAModuleLosesIt(String after, String expected) throws IOException {
        Path before = compile("m1", "module m { requires transitive java.sql; exports p; }", "");

        assertThat(compare(before, compile("m2", after, "")))
                .anySatisfy(problem -> assertThat(problem).endsWith(expected));
    }

    @Test
    void shouldReportNothingWhenAPackageMovesToATransitivelyRequiredModule() throws IOException {
        Path part = compile("part", "module part { exports p; }", "+void m() {}");
        Path descriptor =
                Files.writeString(directory.resolve("module-info.java"), "module m { requires transitive part; }");
        Path aggregate = javac("aggregate", "-p", part.toString(), descriptor.toString());

        assertThat(compare(compile("m1", MODULE, "+void m() {}"), aggregate, part))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            +class A {}                           | +class A { +void m() {} }                  | method m()
            +class A {}                           | +class A {} +class B {}                    | class p.T.B
            +enum A { X }                         | +enum A { X, Y }                           | field Y
            +@interface A {}                      | +@interface A { int v() default 1; }       | v(): int = 1
            protected void m() {}                 | +void m() {}                               | public method m()
            +final class A {}                     | +class A {}                                | extensible class
            +class A { +void m() {} }             | +class B { +void m() {} } +class A extends B {} | extends p.T.B
            """)
    @Tag("slow")
    void shouldReportAnAdditionUntilItsLinesAreAdded(String before, String after, String expected) throws IOException {
        try (ApiReader released = new ApiReader(List.of(compile("m1", MODULE, before)));
                ApiReader current = new ApiReader(List.of(compile("m2", MODULE, after)))) {
            String recorded = Api.parse("").differenceTo(released, "m").extended();

            Baselines.Difference difference = Api.parse(recorded).differenceTo(current, "m");

            assertThat(difference.additions()).anyMatch(line -> line.contains(expected));
            assertThat(difference.extended().lines())
                    .containsSubsequence(recorded.lines().toList());
            assertThat(Api.parse(difference.extended()).differenceTo(current, "m"))
                    .isEqualTo(new Baselines.Difference(List.of(), List.of(), difference.extended()));
        }
    }

    private static List<String> compare(Path released, Path... current) throws IOException {
        try (ApiReader before = new ApiReader(List.of(released));
                ApiReader after = new ApiReader(List.of(current))) {
            return Api.parse(before.baseline("m").toString()).incompatibilities(after.current("m"));
        }
    }

    private Path compile(String name, String module, String members) throws IOException {
        Path sources = Files.createDirectories(directory.resolve(name + "-sources"));
        Path descriptor = Files.writeString(sources.resolve("module-info.java"), module);
        Path type = Files.writeString(sources.resolve("T.java"), """
                package p;
                import static java.lang.annotation.ElementType.*;
                import static java.lang.annotation.RetentionPolicy.*;
                import java.io.*;
                import java.lang.annotation.*;
                import java.util.*;
                public class T { %s }
                """.formatted(members.replace("+", "public ")));
        return javac(name, descriptor.toString(), type.toString());
    }

    private Path javac(String name, String... arguments) {
        Path classes = directory.resolve(name);
        List<String> all = new ArrayList<>(List.of("-proc:none", "-cp", classes.toString(), "-d", classes.toString()));
        all.addAll(List.of(arguments));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, output, output, all.toArray(String[]::new));
        assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isZero();
        return classes;
    }
}
