# actionlint doesn't know this GitHub-hosted runner yet.
self-hosted-runner:
  labels: [xcode-27]
