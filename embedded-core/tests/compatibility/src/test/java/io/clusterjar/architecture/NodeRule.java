package io.clusterjar.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.accessTargetWhere;
import static com.tngtech.archunit.lang.conditions.ArchConditions.dependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;

/** What code must not use if a seed is to give the same run everywhere. Method references count as calls. */
enum NodeRule {
    THREADS,
    CLOCKS,
    RANDOMNESS,
    SOCKETS_AND_FILES,
    INEXACT_MATH,
    JDK_DOUBLE_TEXT;

    /** The methods of {@link Math} whose result is specified to the last bit. A method of a later JDK is not listed. */
    private static final String EXACT_MATH = "abs|min|max|clamp|signum|copySign|ceil|floor|rint|round|sqrt|fma|scalb"
            + "|ulp|getExponent|next(Up|Down|After)|IEEEremainder|(floor|ceil)(Div|Mod)|multiply(High|Full)|\\w+Exact"
            + "|unsignedMultiplyHigh";

    ArchRule rule() {
        return switch (this) {
            case THREADS ->
                forbid(
                        "a node runs on its event loop",
                        dependOnClassesThat(assignableTo(Thread.class)
                                        .or(assignableTo(java.util.concurrent.Executor.class))
                                        .or(belongToAnyOf(
                                                java.util.Timer.class,
                                                java.util.concurrent.Executors.class,
                                                java.util.concurrent.locks.LockSupport.class)))
                                .or(uses("java\\..*\\.(wait|parallel\\w*|\\w+Async)\\(.*")));
            case CLOCKS ->
                forbid(
                        "time comes from the Clock port",
                        dependOnClassesThat(assignableTo(java.time.InstantSource.class))
                                .or(uses("java.lang.System.(currentTimeMillis|nanoTime)\\(\\)"))
                                .or(uses("java.time.*\\.(now|systemDefault)\\(.*"))
                                .or(uses("java.util.(Date.<init>\\(\\)|Calendar.getInstance.*)")));
            case RANDOMNESS ->
                forbid(
                        "random numbers come from the RandomSource port",
                        dependOnClassesThat(assignableTo(java.util.Random.class)
                                        .or(belongToAnyOf(
                                                java.util.SplittableRandom.class,
                                                java.util.random.RandomGeneratorFactory.class)))
                                .or(uses("java.util.random.RandomGenerator.*\\.(of|getDefault)\\(.*"))
                                .or(uses("java.lang.((Strict)?Math.random|System.identityHashCode)\\(.*"))
                                .or(uses("java.util.(UUID.randomUUID|Collections.shuffle)\\(.*")));
            case SOCKETS_AND_FILES ->
                forbid(
                        "I/O goes through the Net and Disk ports",
                        dependOnClassesThat(resideInAnyPackage("java.nio.channels..", "java.nio.file..")
                                .or(belongToAnyOf(
                                        java.net.Socket.class,
                                        java.net.ServerSocket.class,
                                        java.net.DatagramSocket.class,
                                        java.io.File.class,
                                        java.io.RandomAccessFile.class,
                                        java.io.FileInputStream.class,
                                        java.io.FileOutputStream.class,
                                        java.io.FileReader.class,
                                        java.io.FileWriter.class))));
            case INEXACT_MATH ->
                forbid(
                        "the last bit depends on the processor; use StrictMath or io.clusterjar.lua.math",
                        uses("java.lang.Math.(?!(random|" + EXACT_MATH + ")\\()\\w+\\(.*"));
            case JDK_DOUBLE_TEXT ->
                forbid(
                        "Java formats values such as 2e23 differently from Redis; use Numbers",
                        uses("java.(lang.(Double.toString|Float.toString|String.valueOf|StringBuilder.append)"
                                        + "|math.BigDecimal.valueOf)\\((double|float)\\)")
                                .or(uses("java.lang.(Double|Float).toString\\(\\)")));
        };
    }

    private static ArchRule forbid(String reason, ArchCondition<JavaClass> use) {
        return noClasses().should(use).because(reason);
    }

    /** Matches the uses of methods by names such as {@code java.lang.Math.pow(double, double)}. */
    private static ArchCondition<JavaClass> uses(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return accessTargetWhere(DescribedPredicate.describe(
                "the name matches " + regex,
                access -> pattern.matcher(access.getTarget().getFullName()).matches()));
    }
}
