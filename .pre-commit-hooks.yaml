# docs/guide/ci.md shows how to use this hook.
- id: flatline-check
  name: flatline check
  description: Holds the timeouts in your configurations and scenarios against your targets.
  entry: tools/gate-hook
  language: script
  args: [.]
  # Releases before 3.2, such as that of Debian 12, know only these names. Later ones take them too.
  stages: [commit, merge-commit, push, manual]
  # Layers need all their files together, and a deleted file changes a setting too. So the hook looks for changes itself.
  pass_filenames: false
  always_run: true
