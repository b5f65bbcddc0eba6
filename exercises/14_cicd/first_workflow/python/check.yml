# # Your first GitHub Actions workflow
#
# No one should have to remember to run the project's tests. Write a workflow that runs them
# automatically. In a repository, this file would be `.github/workflows/check.yml`.
#
# 1. The workflow runs for every pull request, whatever its target branch, and again whenever the
#    pull request gets a new commit. It also runs for every push to `main`. Other pushes trigger
#    nothing.
# 2. It checks out the commit and runs `pytest`. If a test fails, the run fails.
# 3. Its token may read the repository's `contents` and do nothing else. In this repository, a
#    workflow that doesn't specify permissions gets write access to everything.
#
# The `ubuntu-latest` runner already has Python installed, and `actions/setup-python@v6` can select
# its version. The project's `requirements.txt` lists its dependencies, including pytest.
#
# For example, if an outside contributor opens a pull request that breaks a test, one job runs on
# the contributor's code and fails.
#
# How it's tested: a simulator triggers pushes and pull requests, and checks what ran and which
# permissions it had. If you have actionlint, you can also check the syntax with
# `actionlint check.yml`.

name: Check

# TODO step 1: the events, under `on`

# TODO step 2: the permissions

# TODO step 3: one job, under `jobs`
