name: verify

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

jobs:
  verify:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    container: # .ci/run takes the servers to compare with from Debian's packages, and Redis 7.2 by the runner's conda
      image: debian:12
      volumes:
        - /usr/share/miniconda:/usr/share/miniconda
      env:
        CONDA: /usr/share/miniconda
    timeout-minutes: 60
    steps:
      # Without git, the checkout is an archive that .ci/stranger cannot clone.
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory '*'
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            25
            17
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: .ci/run --all

  quick:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: mvn -B verify

  fuzz:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    container:
      image: debian:12
      volumes:
        - /usr/share/miniconda:/usr/share/miniconda
      env:
        CONDA: /usr/share/miniconda
        CLUSTERJAR_TEST_SERVERS: required
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: .ci/install-programs maven
      - name: Fuzz with seed ${{ github.run_id }}
        run: >
          mvn -B test -pl embedded-core/integration-tests -am
          '-Dtest=*FuzzTest,*LikeLuaTest,LuaLikeReferenceTest,CorruptMasterFuzzTest,AofPowerLossTest,StandardMixTest'
          -Dclusterjar.test.fuzz=100000
          -Dclusterjar.test.seed=${{ github.run_id }}
          -Dclusterjar.test.fuzz.seed=${{ github.run_id }}
          -Dclusterjar.test.lua.seed=${{ github.run_id }}
