# Grades a class in four partitions. It assumes a private repository that contains class/, course/ and
# backlings as a submodule in backlings/. Use "Re-run failed jobs" to retry only the partitions that failed.
name: Grade
on: workflow_dispatch
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with: { submodules: true }
      - run: cargo install --locked --profile optimised --path backlings --root tool
      - uses: actions/upload-artifact@v7
        with: { name: tool, path: tool/bin/backlings }
  grade:
    needs: build
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/download-artifact@v8
        with: { name: tool, path: tool }
      # AppArmor restricts the user namespaces that the sandbox needs. Lift the
      # restriction, and fail the job if they still don't work.
      - run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          unshare --map-root-user --net ip link set lo up
      # The runner is disposable and its kernel can't be chosen, so accept one that is older than 6.12.
      # Exit code 1 only means that a student failed. Redirect the output, because
      # the runner could interpret a student's text in the log as workflow commands.
      - run: |
          chmod +x tool/backlings
          tool/backlings --track course grade class --allow-partial-sandbox --partition ${{ matrix.part }}/${{ strategy.job-total }} > part.txt || [ $? = 1 ]
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with: { name: "part-${{ matrix.part }}", path: "grades-*.jsonl", overwrite: true }
  merge:
    needs: grade
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v8
        with: { merge-multiple: true }
      - run: |
          chmod +x backlings
          ./backlings grade --merge grades-*.jsonl --format csv > grades.csv || [ $? = 1 ]
      - uses: actions/upload-artifact@v7
        with: { name: grades, path: grades.csv }
