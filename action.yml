# docs/guide/ci.md shows how to use this action.
name: flatline check
description: Holds the timeouts in your configurations and scenarios against your targets.

inputs:
  paths:
    description: The files and folders to judge, one on each line. A scenario is judged only if it is named.
    default: .
  within:
    description: Notice 99 % of crashes within this time, such as 40s.
    default: ''
  at-most:
    description: Allow no more false alarms than this, such as 1/month.
    default: ''
  survives:
    description: Outlast these pauses, one on each line, such as 10s or vmotion.
    default: ''
  arguments:
    description: Further options of flatline check. Quotes keep words together, and nothing is expanded.
    default: ''
  cannot-tell:
    description: Whether the step should fail or pass if flatline cannot tell (exit code 12).
    default: fail
  against:
    description: The commit, branch or tag to compare with. It is the base of a pull request by default. Empty means none.
    default: ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha }}

outputs:
  verdict:
    description: One of held, broken, cannot-tell and error.
    value: ${{ steps.judge.outputs.verdict }}
  exit-code:
    description: The exit code of flatline check, such as 0, 10 or 12.
    value: ${{ steps.judge.outputs.exit-code }}

runs:
  using: composite
  steps:
    - name: Hash the sources of flatline
      id: locate
      shell: bash
      run: '"$GITHUB_ACTION_PATH/tools/gate-action" locate'

    - uses: actions/cache/restore@v5
      with:
        key: ${{ steps.locate.outputs.key }}
        path: ${{ steps.locate.outputs.program }}

    - name: Build flatline unless it is cached
      id: build
      shell: bash
      env:
        FLATLINE: ${{ steps.locate.outputs.program }}
      run: '"$GITHUB_ACTION_PATH/tools/gate-action" build'

    # actions/cache alone would save nothing after a red gate.
    - uses: actions/cache/save@v5
      if: steps.build.outputs.is-new == 'true'
      with:
        key: ${{ steps.locate.outputs.key }}
        path: ${{ steps.locate.outputs.program }}

    - name: Judge the configurations
      id: judge
      shell: bash
      env:
        FLATLINE: ${{ steps.locate.outputs.program }}
        INPUT_PATHS: ${{ inputs.paths }}
        INPUT_WITHIN: ${{ inputs.within }}
        INPUT_AT_MOST: ${{ inputs.at-most }}
        INPUT_SURVIVES: ${{ inputs.survives }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_CANNOT_TELL: ${{ inputs.cannot-tell }}
        INPUT_AGAINST: ${{ inputs.against }}
      run: '"$GITHUB_ACTION_PATH/tools/gate-action" judge'
