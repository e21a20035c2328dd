# The steps of .ci/run as parallel jobs, and each week the slow tier and new seeds (docs/testing.md).
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  ci:
    strategy:
      fail-fast: false
      matrix:
        script:
          - check
          - docs -- --check
          - test -- --strict
          - test:rest -- --strict --shard 1/3
          - test:rest -- --strict --shard 2/3
          - test:rest -- --strict --shard 3/3
    uses: ./.github/workflows/npm-script.yml
    with:
      script: ${{ matrix.script }}
      artifact: ci-${{ strategy.job-index }}

  systems:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: npm start serves the app
        run: |
          npm start &
          curl --fail --silent --show-error --retry 120 --retry-delay 5 --retry-all-errors --output /dev/null http://localhost:8080/
      - run: npm test -- unit simulation plants

  slow:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    uses: ./.github/workflows/npm-script.yml
    with:
      script: test:slow -- --strict --shard ${{ matrix.shard }}/8
      artifact: slow-${{ matrix.shard }}

  explore:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    uses: ./.github/workflows/npm-script.yml
    with:
      script: test:explore -- --strict
      artifact: explore
