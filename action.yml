name: Quorate
description: Check designs of Kubernetes control planes, compare them with the base branch, and check their diagrams in Markdown.
branding:
  icon: shield
  color: blue

inputs:
  designs:
    description: Design files and folders, one in each line. Patterns such as clusters/*.yaml work. Empty checks no design.
    default: .
  pages:
    description: Pages whose diagrams must be up to date, one in each line. Patterns such as docs/*.md work.
    default: ''
  fail-on:
    description: What fails the step. With red, whatever the designer shows in red, such as a host, or one of several drawn sites, whose loss stops the API. The levels error, warning and unknown fail on more, and none on nothing.
    default: red
  fail-on-worse:
    description: If true, the step also fails if a design is worse than in the base, or if the base cannot be read.
    default: 'false'
  base:
    description: The branch or commit to compare with. By default, the base of the pull request or of the merge queue. Empty compares nothing.
    default: ${{ github.base_ref || github.event.merge_group.base_sha }}
  sarif:
    description: A file to which the problems are written for code scanning.
    default: ''
  language:
    description: Language of the output, en or zh.
    default: en
  archive:
    description: An archive from npm pack. Without it, the action downloads the archive of its release, or builds one if its ref is not a release.
    default: ''

outputs:
  quorate:
    description: Path of the installed command, for further steps.
    value: ${{ steps.install.outputs.quorate }}

# Inputs reach the scripts only as variables, so that they never become code.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        package-manager-cache: false

    - name: Install Quorate
      id: install
      shell: bash
      env:
        ARCHIVE: ${{ inputs.archive }}
        REPOSITORY: ${{ github.action_repository }}
        REF: ${{ github.action_ref }}
      run: |
        work=$(mktemp -d "$RUNNER_TEMP/quorate.XXXXXX")
        version=$(node -p 'require(process.env.GITHUB_ACTION_PATH + "/package.json").version')
        # Only the tag itself counts. A branch or commit has other code than the release, and inside
        # another action, the runner can name the repository of that one.
        download() {
          [ "$REF" = "v$version" ] && [[ "${GITHUB_ACTION_PATH//\\//}/" == *"/$REPOSITORY/$REF/"* ]] &&
            curl --fail --silent --show-error --location --retry 3 --max-time 120 --output "$1" \
              "$GITHUB_SERVER_URL/$REPOSITORY/releases/download/$REF/quorate-$version.tgz"
        }
        if [ -n "$ARCHIVE" ]; then
          cp -- "$ARCHIVE" "$work/quorate-given.tgz"
        elif download "$work/download"; then
          mv "$work/download" "$work/quorate-$version.tgz"
        else
          echo 'Building Quorate, because no release has an archive for this ref of the action.'
          # In a copy, because the action can be a part of the checked repository.
          mkdir "$work/source"
          tar -C "$GITHUB_ACTION_PATH" --exclude ./.git --exclude ./node_modules -cf - . | tar -C "$work/source" -xf -
          (cd "$work/source" && npm ci --include=dev --no-audit --no-fund && npm pack --pack-destination "$work" >/dev/null)
          rm -rf "$work/source"
        fi
        cd "$work"
        echo '{ "private": true }' >package.json
        npm install --no-audit --no-fund ./quorate-*.tgz
        echo "quorate=$work/node_modules/.bin/quorate" >>"$GITHUB_OUTPUT"

    - name: Check designs and diagrams
      shell: bash
      env:
        QUORATE: ${{ steps.install.outputs.quorate }}
        DESIGNS: ${{ inputs.designs }}
        PAGES: ${{ inputs.pages }}
        FAIL_ON: ${{ inputs.fail-on }}
        FAIL_ON_WORSE: ${{ inputs.fail-on-worse }}
        BASE: ${{ inputs.base }}
        SARIF: ${{ inputs.sarif }}
        OUTPUT_LANGUAGE: ${{ inputs.language }}
      run: |
        # Lists are split at line ends only, and their patterns are expanded. Bash 3 has no **.
        IFS=$'\n'
        shopt -s globstar 2>/dev/null || true
        # shellcheck disable=SC2206
        designs=($DESIGNS) pages=($PAGES)
        if [ "${#designs[@]}" -eq 0 ] && [ "${#pages[@]}" -eq 0 ]; then
          echo '::error::Name designs or pages to check.'
          exit 2
        fi
        gate=(--fail-on "$FAIL_ON")
        case "$FAIL_ON_WORSE" in
          true) gate+=(--fail-on-worse) ;;
          false) ;;
          *) echo '::error::Set fail-on-worse to true or false.' && exit 2 ;;
        esac
        # Names in a design must not become commands for the runner.
        resume=$(node -p 'crypto.randomUUID()')
        echo "::stop-commands::$resume"
        status=0
        check() { "$QUORATE" check --language "$OUTPUT_LANGUAGE" --base="$BASE" --fetch "$@" -- "${designs[@]}"; }
        if [ "${#designs[@]}" -gt 0 ]; then
          check "${gate[@]}" || status=$?
          # GitHub drops a summary of more than 1 MiB. The comparison comes first, so it is kept.
          check --fail-on none --format markdown 2>/dev/null | head -c 1000000 >>"$GITHUB_STEP_SUMMARY" || true
          if [ -n "$SARIF" ]; then check --fail-on none --format sarif >"$SARIF" || status=2; fi
        fi
        if [ "${#pages[@]}" -gt 0 ]; then
          "$QUORATE" render --check --language "$OUTPUT_LANGUAGE" -- "${pages[@]}" || status=$(($? > status ? $? : status))
        fi
        echo "::$resume::"
        # A green job must not hide that the base was not found. The summary then begins with a quote.
        if [ -n "$BASE" ] && [ "$(head -c 1 "$GITHUB_STEP_SUMMARY")" = '>' ]; then
          echo '::warning::The designs were not compared with the base. The summary says why.'
        fi
        exit "$status"
