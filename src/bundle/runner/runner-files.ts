import type { Language } from '../../design/model/message.ts';
import { defineFunction, shellComments } from '../../format/shell.ts';
import { joinFileLines } from '../../format/text.ts';
import { hostNeeds } from '../checks/host-requirements.ts';
import type { BundleFile } from '../exporter.ts';
import { runningVersionFunction } from '../procedures/running-version.ts';
import { messageShellFunction, type RunnerKind } from './texts.ts';

const sources = import.meta.glob<string>('./*.sh', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/**
 * Returns the lines of a script without its shebang. Accepts CRLF, which git can produce on
 * Windows.
 */
export function linesAfterShebang(source = ''): string[] {
  return source.trimEnd().split(/\r?\n/).slice(1);
}

/** The lines of a script in this folder. */
export function runnerScriptLines(name: string): string[] {
  return linesAfterShebang(sources[`./${name}.sh`]);
}

/** The files in `runner/` that `setup.sh` and `change.sh` source, in order. */
export const runnerParts = {
  setup: ['texts', 'steps', 'verify-hosts', 'sort-hosts', 'install-steps'],
  change: ['texts', 'steps', 'verify-hosts', 'plan-steps'],
} as const;

const sharedHostChecks = [
  ...defineFunction('check_name', hostNeeds.name),
  ...runningVersionFunction,
];

/** The folder `runner/`. Apart from the header and the language, it is the same for every design. */
export function runnerFiles(kind: RunnerKind, header: string, language: Language): BundleFile[] {
  const runnerScriptFile = (name: string, ...more: string[]): BundleFile => ({
    path: `runner/${name}.sh`,
    content: joinFileLines([
      '#!/bin/sh',
      ...shellComments(header, ...more),
      ...(name === 'ask-host' ? sharedHostChecks : []),
      ...(name === 'texts' ? messageShellFunction(kind, language) : runnerScriptLines(name)),
    ]),
    mode: 0o755,
    syntax: 'shell',
  });
  return [
    // These files share variables, so shellcheck's warnings about them are off here. A test checks
    // the files joined together.
    ...runnerParts[kind].map((name) =>
      runnerScriptFile(name, 'shellcheck disable=SC1112,SC2016,SC2034,SC2154'),
    ),
    // `$host` comes from the script `on`.
    runnerScriptFile('ask-host', 'shellcheck disable=SC2154'),
    ...(kind === 'setup' ? [runnerScriptFile('reset-host')] : []),
  ];
}
