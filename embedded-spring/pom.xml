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

  <artifactId>clusterjar-spring</artifactId>
  <name>clusterjar-spring</name>
  <description>A cluster for Spring Boot tests, wired to the application's connection settings.</description>

  <properties>
    <!-- A name, but no descriptor: Spring Boot's own test starter brings two jars with the package org.json, and no module path holds both. -->
    <module.name>io.clusterjar.spring</module.name>
    <!-- Spring Boot 4 tests run on JUnit 6. -->
    <junit.version>6.0.3</junit.version>
    <!-- The line before; what is not about beans of Boot 4 is tested with it as well. -->
    <spring-boot.older.version>3.5.16</spring-boot.older.version>
    <!-- As the newer Spring Boot has them. -->
    <micrometer.version>1.16.7</micrometer.version>
    <boot.lettuce.version>7.5.2.RELEASE</boot.lettuce.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-data-redis</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-health</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- The types of spring-boot-health are annotated with it, and the compiler warns without. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
      <version>2.20</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <version>${micrometer.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <version>${boot.lettuce.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- The annotations tell it which classes must not run at once. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-redis</artifactId>
      <version>${spring-boot.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <version>${spring-boot.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- Nothing is mocked here, and by attaching itself to the JVM it makes that warn. -->
        <exclusion>
          <groupId>org.mockito</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>${jedis.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-redis</artifactId>
      <version>${spring-integration.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.session</groupId>
      <artifactId>spring-session-data-redis</artifactId>
      <version>${spring-session.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId>
      <artifactId>shedlock-provider-redis-spring</artifactId>
      <version>${shedlock.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Applications that start and are gone soon do not pay for the second compiler's work. -->
          <argLine>@{measured} -ea -XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The same compiled tests once more, with the older Spring Boot. -->
    <profile>
      <id>slow</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>older-boot</id>
                <phase>test</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <excludes>
                    <exclude>**/ApplicationRedisTest.java</exclude>
                    <exclude>**/ClientSettingsTest.java</exclude>
                    <exclude>**/HandlesTest.java</exclude>
                    <exclude>**/LockAndSessionLibrariesTest.java</exclude>
                    <!-- The older Boot wants an older Jedis. -->
                    <exclude>**/SpringDataWithJedisTest.java</exclude>
                    <exclude>**/TurnoverWithJedisTest.java</exclude>
                  </excludes>
                  <reportNameSuffix>older-boot</reportNameSuffix>
                  <!-- Lettuce and Netty come with the older Boot in the versions that it wants. -->
                  <classpathDependencyExcludes>
                    <classpathDependencyExclude>org.springframework:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.springframework.boot:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.springframework.data:*</classpathDependencyExclude>
                    <!-- These want the newer Spring. -->
                    <classpathDependencyExclude>org.springframework.integration:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.springframework.session:*</classpathDependencyExclude>
                    <classpathDependencyExclude>net.javacrumbs.shedlock:*</classpathDependencyExclude>
                    <classpathDependencyExclude>io.lettuce:*</classpathDependencyExclude>
                    <classpathDependencyExclude>redis.clients:*</classpathDependencyExclude>
                    <classpathDependencyExclude>io.netty:*</classpathDependencyExclude>
                  </classpathDependencyExcludes>
                  <additionalClasspathDependencies>
                    <additionalClasspathDependency>
                      <groupId>org.springframework.boot</groupId>
                      <artifactId>spring-boot-starter-data-redis</artifactId>
                      <version>${spring-boot.older.version}</version>
                    </additionalClasspathDependency>
                    <additionalClasspathDependency>
                      <groupId>org.springframework.boot</groupId>
                      <artifactId>spring-boot-test</artifactId>
                      <version>${spring-boot.older.version}</version>
                    </additionalClasspathDependency>
                    <additionalClasspathDependency>
                      <groupId>org.springframework</groupId>
                      <artifactId>spring-test</artifactId>
                      <version>6.2.19</version>
                    </additionalClasspathDependency>
                  </additionalClasspathDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
