# One job of ci.yml.
name: npm script

on:
  workflow_call:
    inputs:
      script:
        description: A script of package.json, with its arguments.
        type: string
        required: true
      artifact:
        description: The name under which a failed job's traces and reports are stored.
        type: string
        required: true

jobs:
  run:
    runs-on: ubuntu-24.04
    # Tests use Debian's browsers and servers, and need root for network namespaces and small disks.
    container:
      image: node:26.15.1-bookworm
      options: --init --privileged --shm-size=2g
    env:
      # GitHub's HOME belongs to another user, and Firefox refuses to run as root there.
      HOME: /root
      # The checkout belongs to another user than the container's.
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: '*'
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm run test:programs
      - if: startsWith(inputs.script, 'test:slow')
        uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-root-path: /opt/micromamba
          environment-name: oldest
          create-args: --override-channels --channel conda-forge firefox=137
          init-shell: none
      - if: startsWith(inputs.script, 'test:slow')
        run: echo PEERLOOM_OLDEST_FIREFOX=/opt/micromamba/envs/oldest/bin/firefox >> "$GITHUB_ENV"
      - run: npm run ${{ inputs.script }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ inputs.artifact }}
          path: test-results
          retention-days: 14
