<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.clusterjar</groupId>
  <artifactId>clusterjar-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>clusterjar</name>
  <description>An embedded Redis for Java tests, with fault injection and deterministic simulation.</description>

  <licenses>
    <license>
      <name>Apache License, Version 2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <url>https://github.com/clusterjar/clusterjar</url>
  <inceptionYear>2026</inceptionYear>
  <developers>
    <developer>
      <id>clusterjar</id>
      <name>The clusterjar authors</name>
      <url>https://github.com/clusterjar</url>
    </developer>
  </developers>
  <scm child.scm.url.inherit.append.path="false"
       child.scm.connection.inherit.append.path="false"
       child.scm.developerConnection.inherit.append.path="false">
    <url>https://github.com/clusterjar/clusterjar</url>
    <connection>scm:git:https://github.com/clusterjar/clusterjar.git</connection>
    <developerConnection>scm:git:ssh://git@github.com/clusterjar/clusterjar.git</developerConnection>
  </scm>
  <issueManagement>
    <system>GitHub</system>
    <url>https://github.com/clusterjar/clusterjar/issues</url>
  </issueManagement>

  <modules>
    <!-- Modules that are ready start in this order. The first two are on the longest chain of dependencies. -->
    <module>embedded-junit5</module>
    <module>embedded-spring</module>
    <module>embedded-core</module>
    <module>samples</module>
  </modules>

  <properties>
    <!-- Time limit for all tests of a module. Raise it for longer randomised runs. -->
    <test.timeout.seconds>3600</test.timeout.seconds>
    <!-- The number of JVMs that run the test classes of a module. Each repeats the warm-up, so a module sets 2 only if
         it runs alone or its tests often wait. The profile "slow" sets 2, unless a module sets 1. -->
    <test.forks>1</test.forks>
    <!-- The heap is fixed, because nodes derive their memory limits from it, and its default depends on the machine.
         MetaspaceSize avoids full collections while classes load. -->
    <test.jvm>-ea -Xmx2g -XX:+UseSerialGC -XX:MetaspaceSize=256m ${test.pages} ${test.unsafe} ${test.options}</test.jvm>
    <!-- Set by the profile "huge-pages". -->
    <test.pages/>
    <!-- The use of sun.misc.Unsafe prints a warning. Byte Buddy and Kryo, which AssertJ and Redisson use, can do without
         it. Only the modules with Chronicle Map allow it, so that a use elsewhere still shows. -->
    <test.unsafe>-Dnet.bytebuddy.safe=true -Dkryo.unsafe=false</test.unsafe>
    <!-- Further options for every test JVM, such as another java.io.tmpdir, which a JVM reads only at its start. -->
    <test.options/>
    <!-- In short runs, the optimising compiler costs more than it saves. -Dtest turns it on. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <!-- The value for the profile "slow". Modules whose slow tests have long computations use the next property. -->
    <test.jit.slow>-XX:TieredStopAtLevel=1</test.jit.slow>
    <!-- With its default inlining, the optimising compiler takes about half of a test JVM's CPU time. -->
    <test.jit.optimising>-XX:MaxInlineLevel=5 -XX:FreqInlineSize=60 -XX:InlineSmallCode=500</test.jit.optimising>
    <!-- Writes the output of tests to files only. -Dtest turns this off. -->
    <test.quiet>true</test.quiet>
    <!-- JVM options that a plugin adds to the tests, such as a coverage agent. The command line cannot set them. -->
    <measured/>
    <!-- The JVM flags that Chronicle Map needs. -->
    <chronicle.flags>--add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.lang.reflect=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</chronicle.flags>
    <!-- JUnit tags that Surefire leaves out. The profile "slow" shortens the list. The profile "long" and -Dtest clear it. -->
    <excludedGroups>slow,long</excludedGroups>
    <!-- Test classes that are static analysis. Only the profile "lint" and -Dtest run them. -->
    <test.lintOnly>**/*ArchitectureTest.java</test.lintOnly>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- False in the modules that every deployment loads: inflating their classes takes 5% of a cold start. -->
    <jar.compress>true</jar.compress>
    <!-- A fixed timestamp makes the jars reproducible. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Run-time dependencies. -->
    <agrona.version>2.7.2</agrona.version>
    <asm.version>9.11.1</asm.version>
    <httpcore5.version>5.5.1</httpcore5.version>
    <jackson.version>3.3.1</jackson.version>
    <jctools.version>4.0.7</jctools.version>
    <jspecify.version>1.0.1</jspecify.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <picocli.version>4.7.7</picocli.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>

    <!-- Clients and frameworks that users supply. They are not in dependencyManagement, so that Spring Boot can
         manage its own versions. -->
    <junit4.version>4.13.2</junit4.version>
    <micrometer.version>1.18.1</micrometer.version>
    <jedis.version>8.0.2</jedis.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <redisson.version>4.9.0</redisson.version>
    <spring-boot.version>4.2.1</spring-boot.version>

    <!-- Libraries that use Lua scripts; tests only. -->
    <bucket4j.version>8.17.0</bucket4j.version>
    <shedlock.version>7.10.1</shedlock.version>
    <spring-cloud-gateway.version>5.1.1</spring-cloud-gateway.version>
    <spring-integration.version>7.2.1</spring-integration.version>
    <spring-session.version>4.2.0</spring-session.version>

    <!-- Tests. -->
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- Lettuce and Redisson require different versions. Mixing them can lose the first bytes of a connection. -->
    <netty.version>4.2.22.Final</netty.version>
    <jmh.version>1.37</jmh.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <doclint>all,-missing</doclint>
    <palantir.version>2.103.0</palantir.version>
    <!-- For the profile "lint". The first warning hides later findings: -Dwarnings.arg=-Xlint:all shows all of them. -->
    <warnings.arg>-Werror</warnings.arg>
    <!-- A pattern for the files that Error Prone skips. .ci/changed extends it to the unchanged modules. -->
    <errorprone.excluded>.*/generated-sources/.*</errorprone.excluded>
    <!-- Disabled: style checks, and checks that conflict with the deliberate use of preallocated exceptions, byte
         arrays, ordinals and sentinel objects. Every other finding fails the build. -->
    <errorprone.flags>-XepDisableWarningsInGeneratedCode -XepExcludedPaths:${errorprone.excluded}
      -Xep:OperatorPrecedence:OFF -Xep:UnnecessaryParentheses:OFF
      -Xep:MissingSummary:OFF -Xep:NonApiType:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:InlineMeSuggester:OFF
      -Xep:StaticAssignmentOfThrowable:OFF -Xep:EnumOrdinal:OFF -Xep:ArrayRecordComponent:OFF
      -Xep:ByteBufferBackingArray:OFF -Xep:StringSplitter:OFF -Xep:RedundantControlFlow:OFF -Xep:EqualsGetClass:OFF
      -Xep:TypeParameterUnusedInFormals:OFF -Xep:ImmutableEnumChecker:OFF -Xep:ReferenceEquality:OFF
      -Xep:StringConcatToTextBlock:OFF -Xep:DoNotCallSuggester:OFF -Xep:CanonicalDuration:OFF
      -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:PatternMatchingInstanceof:OFF -Xep:InlineFormatString:OFF</errorprone.flags>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-lua</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-runtime</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-chronicle</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-control</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-agent</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-edge</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-json</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-search</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-bloom</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-timeseries</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-vectorset</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-modules</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-junit4</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-junit5</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterjar</groupId>
        <artifactId>clusterjar-spring</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.agrona</groupId>
        <artifactId>agrona</artifactId>
        <version>${agrona.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jctools</groupId>
        <artifactId>jctools-core</artifactId>
        <version>${jctools.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <!-- One version for the clients' logging API and the no-op binding of tests and samples. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- Every jar contains the licence. -->
      <resource>
        <directory>${project.basedir}/..</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>versions-maven-plugin</artifactId>
          <version>2.26.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
          <executions>
            <execution>
              <id>required-tools</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireMavenVersion>
                    <version>[3.10,)</version>
                  </requireMavenVersion>
                  <requireJavaVersion>
                    <version>[25,)</version>
                    <message>clusterjar needs JDK 25 or later, but Maven runs on JDK ${java.version}. Set JAVA_HOME to a newer JDK.</message>
                  </requireJavaVersion>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>false</showWarnings>
            <compilerArgs>
              <!-- String concatenation through invokedynamic costs a millisecond per call site in a cold JVM. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <!-- Tests run on the class path, like most users' tests, and can access internal packages. -->
                <useModulePath>false</useModulePath>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- No add-opens or other flags that users' tests would not have. -->
            <argLine>@{measured} ${test.jvm} ${test.jit}</argLine>
            <forkCount>${test.forks}</forkCount>
            <systemPropertyVariables>
              <clusterjar.test.excludedTags>${excludedGroups}</clusterjar.test.excludedTags>
            </systemPropertyVariables>
            <!-- Many tests provoke warnings. Their output and stack traces are in target/surefire-reports. -->
            <redirectTestOutputToFile>${test.quiet}</redirectTestOutputToFile>
            <!-- Prints the failures and totals of a module, but no line per class. -->
            <statelessTestsetInfoReporter>
              <disable>${test.quiet}</disable>
            </statelessTestsetInfoReporter>
            <trimStackTrace>false</trimStackTrace>
            <useModulePath>false</useModulePath>
            <!-- junit-platform.properties interrupts a hanging test. This limit ends an uninterruptible one. -->
            <forkedProcessTimeoutInSeconds>${test.timeout.seconds}</forkedProcessTimeoutInSeconds>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <compress>${jar.compress}</compress>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
                <Implementation-Title>${project.artifactId}</Implementation-Title>
                <Implementation-Version>${project.version}</Implementation-Version>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <lineEndings>UNIX</lineEndings>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
                <include>src/test/frameworks/*/src/**/*.java</include>
              </includes>
              <palantirJavaFormat>
                <version>${palantir.version}</version>
              </palantirJavaFormat>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>format-check</id>
              <phase>verify</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Ends a test run with the omitted tests and the totals. -->
    <profile>
      <id>test-summary</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <modules>
        <module>embedded-core/build/test-summary</module>
      </modules>
    </profile>
    <!-- Huge pages save about a tenth of the CPU time in a Linux virtual machine. The second option hides the JVM's
         warning if the kernel has them turned off. -->
    <profile>
      <id>huge-pages</id>
      <activation>
        <file>
          <exists>/sys/kernel/mm/transparent_hugepage/enabled</exists>
        </file>
      </activation>
      <properties>
        <test.pages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</test.pages>
      </properties>
    </profile>
    <!-- README's install command attaches the sources, from which an IDE shows the Javadoc. -->
    <profile>
      <id>sources</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The benchmarks run the billing sample. -->
    <profile>
      <id>benchmarks</id>
      <modules>
        <module>samples/billing</module>
      </modules>
    </profile>
    <!-- Adds the tests tagged "slow", and the samples, which inherit nothing from this POM. -->
    <profile>
      <id>slow</id>
      <modules>
        <module>samples/billing</module>
        <module>samples/edge-site</module>
        <module>samples/junit</module>
        <module>samples/shop</module>
      </modules>
      <properties>
        <excludedGroups>long</excludedGroups>
        <test.forks>2</test.forks>
        <test.jit>${test.jit.slow}</test.jit>
      </properties>
    </profile>
    <!-- -Pslow,long adds the tests tagged "long". Modules add runs with older libraries under the same name. -->
    <profile>
      <id>long</id>
      <properties>
        <excludedGroups/>
        <test.timeout.seconds>10800</test.timeout.seconds>
      </properties>
    </profile>
    <!-- A test that -Dtest selects runs even if it is slow. The modules that -am adds need no matching test. -->
    <profile>
      <id>selected-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups/>
        <test.jit/>
        <test.quiet>false</test.quiet>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <!-- Records the coverage of all modules in one file, because most code is tested from other modules. -->
    <profile>
      <id>coverage</id>
      <properties>
        <jacoco.destFile>${maven.multiModuleProjectDirectory}/target/jacoco.exec</jacoco.destFile>
        <jacoco.dataFile>${jacoco.destFile}</jacoco.dataFile>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution>
                <id>record</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <propertyName>measured</propertyName>
                  <includes>
                    <include>io.clusterjar.*</include>
                  </includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A build with tests attaches test jars, which the deploy plugin cannot exclude. -->
    <profile>
      <id>no-deploy-with-tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <properties>
        <maven.deploy.skip>true</maven.deploy.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>no-test-jars</id>
                <phase>deploy</phase>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <alwaysFail>
                      <message>Deploy with "-Dmaven.test.skip", so that no test jar is published.</message>
                    </alwaysFail>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Static analysis: compiler warnings, Error Prone, NullAway, architecture, formatting and dependency versions. -->
    <profile>
      <id>lint</id>
      <modules>
        <module>embedded-core/build/sample-lint</module>
      </modules>
      <properties>
        <test.lintOnly>none</test.lintOnly>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <!-- serial: nothing here is serialized. processing: not every annotation has a processor.
                   path, classfile: dependencies refer to optional jars and annotations.
                   Error Prone runs inside Maven's own JVM; .mvn/jvm.config opens the compiler to it. -->
              <compilerArgs combine.children="append">
                <arg>-Xlint:all,-serial,-processing,-path,-classfile</arg>
                <arg>${warnings.arg}</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne ${errorprone.flags} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.clusterjar -XepOpt:NullAway:AssertsEnabled=true</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <!-- Tests pass null on purpose. -->
                  <compilerArgs combine.self="override">
                    <arg>-Xlint:all,-serial,-processing,-path,-classfile</arg>
                    <arg>${warnings.arg}</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Xplugin:ErrorProne ${errorprone.flags} -Xep:NullAway:OFF -Xep:AddressSelection:OFF -Xep:DefaultCharset:OFF -Xep:MutablePublicArray:OFF -Xep:JdkObsolete:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>dependency-versions</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <!-- No dependency resolves to an older version than another one asks for. -->
                    <requireUpperBoundDeps/>
                    <banDuplicatePomDependencyVersions/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Adds the source and Javadoc jars, and fails on a Javadoc warning: mvn -B -Pdocs -DskipTests package. -->
    <profile>
      <id>docs</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <doclint>${doclint}</doclint>
              <failOnWarnings>true</failOnWarnings>
              <show>protected</show>
              <!-- Exported only to other clusterjar modules. -->
              <excludePackageNames>io.clusterjar.internal,io.clusterjar.internal.*,io.clusterjar.junit5.internal,io.clusterjar.agent.internal.*</excludePackageNames>
              <quiet>true</quiet>
              <additionalOptions>-Xmaxwarns 1000</additionalOptions>
              <notimestamp>true</notimestamp>
            </configuration>
            <executions>
              <execution>
                <id>docs</id>
                <phase>package</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Signs the artifacts and zips them for Maven Central. CONTRIBUTING.md has the commands. -->
    <profile>
      <id>release</id>
      <modules>
        <module>embedded-core/build/release-bundle</module>
      </modules>
      <properties>
        <altDeploymentRepository>staging::file:${maven.multiModuleProjectDirectory}/target/staging</altDeploymentRepository>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>releasable</id>
                <inherited>false</inherited>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireReleaseVersion>
                      <message>Maven Central accepts no snapshot in a bundle. Set the release version first.</message>
                    </requireReleaseVersion>
                    <requireActiveProfile>
                      <profiles>docs</profiles>
                      <message>Maven Central requires source and Javadoc jars. Add -Pdocs.</message>
                    </requireActiveProfile>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
