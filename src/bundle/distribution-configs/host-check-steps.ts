import { joinWithSpaces, type Inline } from '../../report/blocks/inline.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { fileAt } from '../files.ts';
import { hostChecksPath } from '../host-checks.ts';
import { describeLogin } from '../runbook/on-script.ts';
import type { ReadmeStep } from './distribution.ts';

/** The README step that runs `checks/hosts.sh`. Empty if the bundle lacks that script. */
export function hostCheckSteps(
  context: ExportContext,
  written: readonly BundleFile[],
): ReadmeStep[] {
  if (fileAt(hostChecksPath, written) === undefined) return [];
  const check = { en: 'Check the hosts from this folder, and go on when each is “ready”.' };
  return [[joinWithSpaces(check, describeLoginFor(context)), `sh ${hostChecksPath}`]];
}

function describeLoginFor({ site, index }: ExportContext): Inline {
  const noSsh = { en: 'This concerns only the load balancers, because Talos has no ssh.' };
  const login = describeLogin(site.access);
  return index.topology.cluster.installer === 'talos' ? joinWithSpaces(login, noSsh) : login;
}
