<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>

  <groupId>io.clusterjar</groupId>
  <artifactId>clusterjar-sample-shop</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <description>A Spring Boot service on a Redis Cluster, and its tests.</description>

  <properties>
    <java.version>25</java.version>
    <clusterjar.version>0.1.0-SNAPSHOT</clusterjar.version>
    <!-- Optional: short test runs are faster with these options. -->
    <argLine>-XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-redis</artifactId>
    </dependency>

    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-spring</artifactId>
      <version>${clusterjar.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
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
    <plugins>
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
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Optional: adds the Kotlin test, whose compiler is slow to start. -->
    <profile>
      <id>slow</id>
      <dependencies>
        <dependency>
          <groupId>org.jetbrains.kotlin</groupId>
          <artifactId>kotlin-stdlib</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>compile</id>
                <phase>none</phase>
              </execution>
              <!-- Compiled after the Java tests, which it depends on. -->
              <execution>
                <id>test-compile</id>
                <phase>process-test-classes</phase>
                <configuration>
                  <useDaemon>false</useDaemon>
                  <sourceDirs>
                    <sourceDir>src/test/kotlin</sourceDir>
                  </sourceDirs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Optional: runs the tests again with Spring Boot 3. -->
    <profile>
      <id>long</id>
      <properties>
        <spring-boot.older.version>3.5.16</spring-boot.older.version>
        <spring.older.version>6.2.19</spring.older.version>
      </properties>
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
