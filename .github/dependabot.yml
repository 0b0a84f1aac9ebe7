version: 2
updates:
  # Only the modules of the build. The projects under src/test keep the versions that they test.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      # supported-versions.md names these versions, so this group needs an edit of that page.
      documented:
        patterns: ["org.springframework.boot:*", "redis.clients:jedis", "org.redisson:*"]
        update-types: [minor, patch]
      maven:
        exclude-patterns: ["org.springframework.boot:*", "redis.clients:jedis", "org.redisson:*"]
        update-types: [minor, patch]
    ignore:
      - dependency-name: "io.clusterjar:*"
      # Lucene 9 has the same stems as Redis.
      - dependency-name: "org.apache.lucene:*"
        update-types: ["version-update:semver-major"]
      # A test needs the random proxy names of this version.
      - dependency-name: org.hibernate.orm:hibernate-core
      # The Spring module compiles against the previous major version too.
      - dependency-name: org.springframework.boot:spring-boot-actuator
      # The previous major versions are tested too.
      - dependency-name: "org.springframework*"
        update-types: ["version-update:semver-major"]
      - dependency-name: redis.clients:jedis
        update-types: ["version-update:semver-major"]
      # Some modules use the versions that Spring Boot or a client requires. Raise these together with them.
      - dependency-name: com.h2database:h2
      - dependency-name: io.lettuce:lettuce-core
      - dependency-name: "io.netty:*"
      - dependency-name: io.projectreactor:reactor-core
      - dependency-name: "org.jetbrains*"
      - dependency-name: "org.junit*"
      - dependency-name: "org.slf4j:*"

  - package-ecosystem: npm
    directories: [/embedded-core/control, /samples/node]
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]
    ignore:
      # The types are those of the oldest supported Node.js.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
