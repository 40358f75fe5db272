import { joinSentences, joinWithSpaces, type Inline } from '../../report/blocks/inline.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { fileAt } from '../files.ts';
import { hostChecksPath } from '../checks/host-checks.ts';
import { describeLogin } from '../runbook/on-script.ts';
import type { ReadmeStep } from '../documents/readme-step.ts';
import { localizedTexts } from '../../design/model/message.ts';

const texts = localizedTexts({
  title: 'Check the hosts',
  check:
    'From this directory, check that the hosts meet the requirements. This script is read-only.',
  expected: 'You should see `ready` for each host.',
  ifFails: 'Otherwise, the script lists the problems. Fix them, and run it again.',
});

/** The README step that runs `checks/hosts.sh`. Empty if the bundle lacks that script. */
export function hostCheckSteps(
  context: ExportContext,
  written: readonly BundleFile[],
): ReadmeStep[] {
  if (fileAt(hostChecksPath, written) === undefined) return [];
  const { check, ...notes } = texts;
  const text = joinSentences(check, describeLoginFor(context));
  return [{ ...notes, text, commands: [`sh ${hostChecksPath}`] }];
}

function describeLoginFor({ site, index }: ExportContext): Inline {
  const noSsh = {
    en: 'The script checks only the load balancers, because Talos does not support SSH.',
  };
  const login = describeLogin(site.access);
  return index.topology.cluster.installer === 'talos' ? joinWithSpaces(login, noSsh) : login;
}
