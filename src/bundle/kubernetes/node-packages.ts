import { assignment, shellComments } from '../../format/shell.ts';
import { joinFileLines } from '../../format/text.ts';
import type { BundleFile } from '../exporter.ts';
import { linesAfterShebang } from '../runner/runner-files.ts';
import {
  aptInstall,
  defineAptUpdate,
  dnfInstall,
  nodePackagesPath,
  sourceFiles,
} from '../shell/package-source.ts';

const sources = import.meta.glob<string>('./*.sh', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The only script that changes the package source of a running node. A node gets it as input. */
export function nodePackagesFile(header: string): BundleFile {
  const content = joinFileLines([
    '#!/bin/sh',
    ...shellComments(header),
    assignment('list', sourceFiles.apt),
    assignment('repo', sourceFiles.dnf),
    ...defineAptUpdate,
    `apt_install() { ${aptInstall} "$@"; }`,
    `dnf_install() { ${dnfInstall} "$@"; }`,
    ...linesAfterShebang(sources['./node-packages.sh']),
  ]);
  return { path: nodePackagesPath, content, mode: 0o755, syntax: 'shell' };
}
