<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.clusterjar</groupId>
    <artifactId>clusterjar-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>clusterjar-core-parent</artifactId>
  <packaging>pom</packaging>
  <name>clusterjar-core-parent</name>
  <description>Parent of the core, its tools and the JUnit 4 rule.</description>

  <modules>
    <module>lua</module>
    <module>engine</module>
    <module>runtime</module>
    <module>api</module>
    <module>server</module>
    <module>chronicle</module>
    <module>modules/json</module>
    <module>modules/search</module>
    <module>modules/bloom</module>
    <module>modules/timeseries</module>
    <module>modules/vectorset</module>
    <module>modules/all</module>
    <module>edge</module>
    <module>control</module>
    <module>cli</module>
    <module>junit4</module>
    <module>agent</module>
    <module>build/bom</module>
  </modules>

  <properties>
    <!-- Contains the licence. The published modules that are one level deeper override it. -->
    <checkout.directory>${project.basedir}/../..</checkout.directory>
    <!-- A module without a public API sets this to "package". -->
    <internal-docs.phase>none</internal-docs.phase>
  </properties>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${checkout.directory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
      </resource>
    </resources>
  </build>

  <profiles>
    <!-- -Dmaven.test.skip builds no test jars, so the modules declare them in a profile with this activation. -->
    <profile>
      <id>test-modules</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <modules>
        <module>tests/support</module>
        <module>tests/integration</module>
        <!-- These four end the build, and start in this order: the longest first. -->
        <module>tests/compatibility</module>
        <module>tests/agent-web</module>
        <module>tests/agent-database</module>
        <module>tests/agent-library</module>
      </modules>
    </profile>
    <!-- The quick tests need no Kotlin compiler, and cut no power. -->
    <profile>
      <id>slow</id>
      <modules>
        <module>tests/durability</module>
        <module>tests/agent-kotlin</module>
      </modules>
    </profile>
    <profile>
      <id>benchmarks</id>
      <modules>
        <module>tests/benchmarks</module>
      </modules>
    </profile>
    <!-- Maven Central requires a Javadoc jar. That of an internal module contains the architecture page. -->
    <profile>
      <id>docs</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>internal-docs</id>
                <phase>${internal-docs.phase}</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <classesDirectory>${checkout.directory}</classesDirectory>
                  <includes>
                    <include>ARCHITECTURE.md</include>
                  </includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
