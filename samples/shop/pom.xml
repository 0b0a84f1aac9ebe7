<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- In your project, use spring-boot-starter-parent and omit the versions below. -->
  <parent>
    <groupId>io.clusterjar</groupId>
    <artifactId>clusterjar-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>clusterjar-sample-shop</artifactId>
  <name>clusterjar-sample-shop</name>
  <description>A Spring Boot service on a Redis Cluster, and its tests. Never deployed.</description>

  <properties>
    <module.name>com.example.shop</module.name>
    <!-- Each further JVM would spend several seconds loading Spring. -->
    <test.forks>1</test.forks>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- The versions that Spring Boot manages. -->
    <junit.version>6.0.3</junit.version>
    <netty.version>4.2.17.Final</netty.version>
    <slf4j.version>2.0.18</slf4j.version>
    <kotlin.version>2.3.0</kotlin.version>
    <spring-boot.older.version>3.5.16</spring-boot.older.version>
    <spring.older.version>6.2.19</spring.older.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
      <version>${spring-boot.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-redis</artifactId>
      <version>${spring-boot.version}</version>
    </dependency>

    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-spring</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <version>${spring-boot.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- Unused, and its self-attaching agent causes a JVM warning. -->
        <exclusion>
          <groupId>org.mockito</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Short test runs are faster without the C2 compiler. -->
          <argLine>@{measured} ${test.jvm} -XX:TieredStopAtLevel=1</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Adds the Kotlin test, whose compiler is slow to start, and a second run with the older Spring Boot. -->
    <profile>
      <id>slow</id>
      <dependencies>
        <dependency>
          <groupId>org.jetbrains.kotlin</groupId>
          <artifactId>kotlin-stdlib</artifactId>
          <version>${kotlin.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-maven-plugin</artifactId>
            <version>${kotlin.version}</version>
            <executions>
              <!-- Compiled after the Java tests, which it depends on. -->
              <execution>
                <id>kotlin-tests</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>test-compile</goal>
                </goals>
                <configuration>
                  <jvmTarget>${maven.compiler.release}</jvmTarget>
                  <useDaemon>false</useDaemon>
                  <sourceDirs>
                    <sourceDir>src/test/kotlin</sourceDir>
                  </sourceDirs>
                </configuration>
              </execution>
            </executions>
          </plugin>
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
                  <reportNameSuffix>older-boot</reportNameSuffix>
                  <classpathDependencyExcludes>
                    <classpathDependencyExclude>org.springframework:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.springframework.boot:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.springframework.data:*</classpathDependencyExclude>
                    <!-- The older Spring has its own implementation and warns about this one. -->
                    <classpathDependencyExclude>commons-logging:commons-logging</classpathDependencyExclude>
                    <classpathDependencyExclude>org.apache.tomcat.embed:*</classpathDependencyExclude>
                    <classpathDependencyExclude>tools.jackson.core:*</classpathDependencyExclude>
                    <classpathDependencyExclude>io.lettuce:*</classpathDependencyExclude>
                    <classpathDependencyExclude>io.netty:*</classpathDependencyExclude>
                  </classpathDependencyExcludes>
                  <additionalClasspathDependencies>
                    <additionalClasspathDependency>
                      <groupId>org.springframework.boot</groupId>
                      <artifactId>spring-boot-starter-web</artifactId>
                      <version>${spring-boot.older.version}</version>
                    </additionalClasspathDependency>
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
                      <version>${spring.older.version}</version>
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
