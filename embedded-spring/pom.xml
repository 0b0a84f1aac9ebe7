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
  <description>Starts an embedded Redis for Spring Boot tests, and sets the application's connection properties.</description>

  <properties>
    <!-- An automatic module: two jars of Spring Boot's test starter contain org.json, which the module path rejects. -->
    <module.name>io.clusterjar.spring</module.name>
    <!-- CI overrides this, because the module is on its longest chain. -->
    <test.forks.spring>${test.forks}</test.forks.spring>
    <!-- The previous major version. All tests that do not need Spring Boot 4 beans also run with it. -->
    <spring-boot.older.version>3.5.16</spring-boot.older.version>
    <!-- The version that the newer Spring Boot manages. -->
    <boot.lettuce.version>7.8.0.RELEASE</boot.lettuce.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-edge</artifactId>
      <optional>true</optional>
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
    <!-- The health API before Spring Boot 4. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-actuator</artifactId>
      <version>${spring-boot.older.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Avoids compiler warnings about the annotations on spring-boot-health types. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
      <version>2.23</version>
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
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>${jedis.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <version>${redisson.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- The annotations declare which test classes must not run concurrently. -->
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
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-modules</artifactId>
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
    <!-- For @ServiceConnection, which the module finds by name. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-testcontainers</artifactId>
      <version>${spring-boot.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- WithoutRedisson disables its auto-configuration, except in the tests about it. -->
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson-spring-boot-starter</artifactId>
      <version>${redisson.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.springframework.boot</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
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
          <!-- Short test runs are faster without the C2 compiler. -->
          <argLine>@{measured} ${test.jvm} -XX:TieredStopAtLevel=1</argLine>
          <forkCount>${test.forks.spring}</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>test-modules</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.clusterjar</groupId>
          <artifactId>clusterjar-test-support</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Runs the compiled tests again with the older Spring Boot. -->
    <profile>
      <id>long</id>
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
                    <exclude>**/SiteReadsTest.java</exclude>
                    <!-- OtherBootVersionsTest runs these with the versions that each Spring Boot manages. -->
                    <exclude>**/anyboot/**</exclude>
                    <exclude>**/OtherBootVersionsTest.java</exclude>
                    <!-- These call methods that the older Spring Data lacks. -->
                    <exclude>**/CompareAndSetFailoverTest.java</exclude>
                    <exclude>**/HashFieldTtlFailoverTest.java</exclude>
                    <!-- The older Spring does not pause a context. -->
                    <exclude>**/PausedContextTest.java</exclude>
                    <!-- The older Spring Boot needs an older Jedis. -->
                    <exclude>**/SpringDataWithJedisTest.java</exclude>
                    <exclude>**/TurnoverWithJedisTest.java</exclude>
                    <!-- This needs the actuator, which that class path lacks. -->
                    <exclude>**/GeneratedPasswordTest.java</exclude>
                    <!-- These use OwnClients, which needs Jedis. -->
                    <exclude>**/readme/ClientSetUp*</exclude>
                    <exclude>**/readme/JedisRetryTest.java</exclude>
                    <exclude>**/readme/LettuceFailoverTest.java</exclude>
                    <exclude>**/readme/OwnClients*</exclude>
                  </excludes>
                  <reportNameSuffix>older-boot</reportNameSuffix>
                  <!-- The older Spring Boot determines the Lettuce and Netty versions. -->
                  <classpathDependencyExcludes>
                    <classpathDependencyExclude>org.springframework:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.springframework.boot:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.springframework.data:*</classpathDependencyExclude>
                    <classpathDependencyExclude>commons-logging:*</classpathDependencyExclude>
                    <!-- These need the newer Spring. -->
                    <classpathDependencyExclude>org.springframework.integration:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.springframework.session:*</classpathDependencyExclude>
                    <classpathDependencyExclude>net.javacrumbs.shedlock:*</classpathDependencyExclude>
                    <classpathDependencyExclude>org.testcontainers:*</classpathDependencyExclude>
                    <classpathDependencyExclude>io.lettuce:*</classpathDependencyExclude>
                    <classpathDependencyExclude>redis.clients:*</classpathDependencyExclude>
                    <classpathDependencyExclude>io.netty:*</classpathDependencyExclude>
                  </classpathDependencyExcludes>
                  <!-- The exclusions are libraries that the project already has, about which Surefire would warn. -->
                  <additionalClasspathDependencies>
                    <additionalClasspathDependency>
                      <groupId>org.springframework.boot</groupId>
                      <artifactId>spring-boot-starter-data-redis</artifactId>
                      <version>${spring-boot.older.version}</version>
                      <exclusions>
                        <exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-logging</artifactId></exclusion>
                        <exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion>
                        <exclusion><groupId>jakarta.annotation</groupId><artifactId>*</artifactId></exclusion>
                        <exclusion><groupId>jakarta.xml.bind</groupId><artifactId>*</artifactId></exclusion>
                        <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
                        <exclusion><groupId>org.yaml</groupId><artifactId>*</artifactId></exclusion>
                      </exclusions>
                    </additionalClasspathDependency>
                    <additionalClasspathDependency>
                      <groupId>org.springframework.boot</groupId>
                      <artifactId>spring-boot-test</artifactId>
                      <version>${spring-boot.older.version}</version>
                      <exclusions>
                        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
                      </exclusions>
                    </additionalClasspathDependency>
                    <additionalClasspathDependency>
                      <groupId>org.springframework.boot</groupId>
                      <artifactId>spring-boot-testcontainers</artifactId>
                      <version>${spring-boot.older.version}</version>
                      <exclusions>
                        <exclusion><groupId>org.springframework.boot</groupId><artifactId>*</artifactId></exclusion>
                        <exclusion><groupId>com.github.docker-java</groupId><artifactId>*</artifactId></exclusion>
                        <exclusion><groupId>org.apache.commons</groupId><artifactId>*</artifactId></exclusion>
                        <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
                      </exclusions>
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
