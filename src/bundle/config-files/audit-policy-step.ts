import { localizedTexts, message } from '../../design/model/message.ts';
import { isRunningCluster } from '../../design/model/provenance/running-cluster.ts';
import { auditPolicyFile } from '../../design/site/api-server-settings.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { hostFilesByPath } from '../files.ts';
import { printAuditPolicy, saveMissingAuditPolicy } from '../shell/audit-policy.ts';
import { sshToHost, stepOnComputer, type ConfigStep } from './placed-steps.ts';

const texts = localizedTexts({
  share:
    'Copy the cluster’s audit policy, {file}, to each master that does not have one. Otherwise, the next step would install Quorate’s policy on that master. Existing policies are not changed.',
  shared: 'The commands should print nothing, even if none of the masters has a policy yet.',
  notShared:
    'If a master is unreachable, fix the connection and repeat this step before you copy the files.',
});

export const hostsWithAuditPolicy = (
  { site }: ExportContext,
  written: readonly BundleFile[],
): SiteHost[] => site.hosts.filter((at) => hostFilesByPath(at, written).has(auditPolicyFile));

/** In a running cluster, any master can be the new one. So the first policy that is found counts. */
export function shareAuditPolicySteps(
  context: ExportContext,
  written: readonly BundleFile[],
  title: ConfigStep['title'],
): ConfigStep[] {
  const masters = hostsWithAuditPolicy(context, written);
  if (masters.length < 2 || !isRunningCluster(context.index.topology)) return [];
  const text = message(texts.share, { file: inlineCode(auditPolicyFile) });
  return [
    stepOnComputer(
      { title, text, expected: texts.shared, ifFails: texts.notShared },
      'policy=$(mktemp)',
      ...masters.map(
        (at) => `{ [ -s "$policy" ] ||\n  ${sshToHost(at, printAuditPolicy)} >"$policy"; }`,
      ),
      ...masters.map((at) => `${sshToHost(at, saveMissingAuditPolicy)} <"$policy"`),
      'rm "$policy"',
    ),
  ];
}
