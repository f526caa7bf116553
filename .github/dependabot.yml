# Proposes updates of the libraries, Maven's plugins, the actions and the examples: see CONTRIBUTING.md.
version: 2

updates:
- package-ecosystem: maven
  directories: [/, /examples/retry-java, /examples/spring-boot]
  schedule:
    interval: weekly
  # A broken or malicious version is usually withdrawn within days.
  cooldown:
    default-days: 7
  groups:
    minor:
      update-types: [minor, patch]
  ignore:
  - dependency-name: io.setkeeper:*
  # The module junit is built for JUnit 5, beside the JUnit 6 of the other tests.
  - dependency-name: org.junit*
    update-types: [version-update:semver-major]

- package-ecosystem: github-actions
  directory: /
  schedule:
    interval: weekly
  cooldown:
    default-days: 7
  groups:
    actions:
      patterns: ['*']

- package-ecosystem: npm
  directories: [/examples/mongoose, /examples/retry-node, /tests/benchmarks/drivers]
  schedule:
    interval: monthly
  cooldown:
    default-days: 7
  versioning-strategy: increase-if-necessary
