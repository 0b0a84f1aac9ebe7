<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.clusterjar</groupId>
    <artifactId>clusterjar-core-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>clusterjar-compatibility-tests</artifactId>
  <name>clusterjar-compatibility-tests</name>
  <description>Checks all artifacts against the API and stored data of releases. Never deployed.</description>

  <properties>
    <module.name>io.clusterjar.compatibility</module.name>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-chronicle</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-edge</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-junit4</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-spring</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-agent</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-server</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-control</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterjar</groupId>
      <artifactId>clusterjar-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The signatures of the rule name its types. -->
    <dependency>
      <groupId>junit</groupId>
      <artifactId>junit</artifactId>
      <version>${junit4.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{measured} ${test.jvm} ${test.jit} ${chronicle.flags}</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
