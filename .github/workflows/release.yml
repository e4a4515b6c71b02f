# Builds the files of a release from a tag such as v0.9.0, and attaches them to a draft.
# actionlint checks this workflow. It has not run on GitHub.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: test "$GITHUB_REF_NAME" = "v$(.ci/set-version)"
      - run: .ci/release "$RUNNER_TEMP/release"
      - run: gh release create "$GITHUB_REF_NAME" --draft --notes 'See CHANGELOG.md.' "$RUNNER_TEMP"/release/*
        env:
          GH_TOKEN: ${{ github.token }}
