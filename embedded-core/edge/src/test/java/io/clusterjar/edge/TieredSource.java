package io.clusterjar.edge;

import io.clusterjar.testing.Tier;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * The cases of a parameterized test, divided among the {@link Tier}s. A comma and a space separate the arguments of a
 * case, and {@code ''} is an empty one.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(TieredSource.Provider.class)
public @interface TieredSource {
    /** Returns the cases that run whenever the test runs. */
    String[] value();

    /** Returns the cases that the second tier adds. */
    String[] addsSlow() default {};

    /** Returns the cases that the last tier adds. */
    String[] addsLong() default {};

    final class Provider extends AnnotationBasedArgumentsProvider<TieredSource> {
        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, TieredSource source) {
            return Stream.of(source.value(), source.addsSlow(), source.addsLong())
                    .limit(Tier.select(1, 2, 3))
                    .flatMap(Stream::of)
                    .map(line -> Arguments.of((Object[]) line.replace("''", "").split(", ", -1)));
        }
    }
}
