name: verify

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

env:
  MAVEN_VERSION: 3.10.3

jobs:
  verify:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        leg: [core, chain, heap, fresh, release]
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      # Tests create network and mount namespaces, and mount loop devices.
      options: --init --privileged
    timeout-minutes: 120
    steps:
      # Without git, the checkout is an archive that .ci/stranger cannot clone.
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates bzip2
      # Maven uses user.home, while the cache and the scripts use HOME.
      - run: mkdir -p "$HOME/.m2" && ln -s "$HOME/.m2" /root/.m2
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory '*'
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-version: 2.1.1-0
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run --all ${{ matrix.leg }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: verify-${{ matrix.leg }}
          path: target/ci-reports
          if-no-files-found: ignore

  quick:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - run: mvn -B -T2 verify
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: quick-${{ matrix.os }}
          path: "**/target/surefire-reports"

  fuzz:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init
      env:
        CLUSTERJAR_TEST_SERVERS: required
    timeout-minutes: 120
    steps:
      - run: apt-get update -qq && apt-get install -y -qq ca-certificates bzip2
      # Maven uses user.home, while the cache and the scripts use HOME.
      - run: mkdir -p "$HOME/.m2" && ln -s "$HOME/.m2" /root/.m2
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-version: 2.1.1-0
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/install-programs
      - name: Fuzz with seed ${{ github.run_id }}
        run: >
          mvn -B test -pl embedded-core/tests/integration -am
          '-Dtest=*FuzzTest,*LikeLuaTest,LuaLikeReferenceTest,CorruptMasterFuzzTest,AofPowerLossTest,StandardMixTest'
          -Dclusterjar.test.fuzz=100000
          -Dclusterjar.test.seed=${{ github.run_id }}
          -Dclusterjar.test.fuzz.seed=${{ github.run_id }}
          -Dclusterjar.test.lua.seed=${{ github.run_id }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: fuzz
          path: "**/target/surefire-reports"

  site:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - name: Simulate edge sites with 2,000 new seeds
        run: |
          first=$((1000000 + GITHUB_RUN_NUMBER * 2000))
          seeds=$first-$((first + 1999))
          echo "Site seeds $seeds" | tee -a "$GITHUB_STEP_SUMMARY"
          mvn -B test -pl embedded-core/edge -am '-Dtest=SiteSimulationTest#shouldBeSafe*' \
            -Dtest.jit= -Dtest.quiet=false -Dtest.timeout.seconds=10000 "-Dclusterjar.test.siteSeeds=$seeds"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: site
          path: "**/target/surefire-reports"

  newest-clients:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - run: .ci/newest-clients
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: newest-clients
          path: "**/target/surefire-reports"

  newest-jdk:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: latest
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - run: mvn -B -T2 verify
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: newest-jdk
          path: "**/target/surefire-reports"

  mutation:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - run: mvn -B test -Ppit -pl embedded-core/engine -am -Dtest=QuorumTest
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: mutation
          path: embedded-core/engine/target/pit-reports
