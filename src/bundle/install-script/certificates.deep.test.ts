import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { installFunctions } from './install-functions.ts';

/**
 * Runs the certificate staging of install.sh from a folder without certificates, on a host that
 * lacks the file `missing`. Returns the exit status.
 */
function exitStatusWithoutFile(missing: string): number | null {
  const host = [
    installFunctions,
    'die() { exit 3; }; stage() { exit 4; }; say() { :; }; run() { :; }',
    `stat() { [ "\${3##*/}" != ${missing} ] && echo etcd; }`,
  ];
  return spawnSync('sh', ['-c', [...host, 'stage_etcd_certificates'].join('\n')]).status;
}

it('keeps the certificates of a host only if it has all of them', () => {
  expect(['nothing', 'peer.key', 'ca.crt'].map(exitStatusWithoutFile)).toEqual([0, 3, 3]);
});
