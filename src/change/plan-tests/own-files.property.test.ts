/** A plan leaves the company's own files alone, and asks for those that the target needs. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Cluster } from '../../design/model/topology.ts';
import { auditPolicyFile } from '../../design/site/api-server-settings.ts';
import {
  designWithInstaller,
  withTcpChecks,
} from '../../testing/generators/arbitrary-installer.ts';
import { hostsForPlan } from '../../testing/hosts/plan-hosts.ts';
import { planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';
import { checkedPlan } from '../checked-plan.ts';

function design(masters: number, settings: Partial<Cluster> = {}) {
  const built = stackedDesign(masters);
  return { ...built, cluster: { ...built.cluster, kubernetesVersion: '1.36.2', ...settings } };
}

const flags = (values: Record<string, string>): Partial<Cluster> => ({
  apiServerOptions: Object.entries(values).map(([name, value]) => ({ name, value })),
});

const changes = fc.record({
  wasOn: fc.boolean(),
  masters: fc.constantFrom(1, 3),
  hasOwn: fc.boolean(),
  settings: fc.constantFrom<Partial<Cluster>>(
    { kubernetesVersion: '1.37.3' },
    flags({ profiling: 'false' }),
    { encryptSecrets: true },
  ),
});

it('ends with an audit policy on every master, and replaces none', async () => {
  await fc.assert(
    fc.property(changes, ({ wasOn, masters, hasOwn, settings }) => {
      const to = design(masters, { ...settings, auditLog: true });
      const hosts = hostsForPlan(design(1, { auditLog: wasOn }), to, 'quorate');
      if (hasOwn) hosts.write('master-1', auditPolicyFile, 'own rules\n');
      for (const { run } of hosts.plan.steps) expect(hosts.carryOut(run)).toBeUndefined();
      for (let number = 1; number <= masters; number += 1) {
        expect(hosts.read(`master-${number}`, auditPolicyFile)).toMatch(
          hasOwn && number === 1 ? /^own rules\n$/ : /kind: Policy/,
        );
      }
    }),
    {
      numRuns: 4,
      examples: [
        [{ wasOn: false, masters: 3, hasOwn: true, settings: { kubernetesVersion: '1.37.3' } }],
        [{ wasOn: false, masters: 1, hasOwn: false, settings: flags({ profiling: 'false' }) }],
        [{ wasOn: true, masters: 1, hasOwn: true, settings: { encryptSecrets: true } }],
      ],
    },
  );
});

it.each(['audit-policy-file', 'oidc-ca-file', 'authentication-config'])(
  'waits in step 1, and before a join, for the file of a new %s',
  (flag) => {
    const { steps } = planWithTexts(design(3), design(5, flags({ [flag]: '/etc/corp/file' })));
    expect(steps('prepare')[0]?.run).toMatch(
      /master-1.*master-2.*master-3.*ls -dL \/etc\/corp\/file/,
    );
    expect(steps('add-master').map(({ run }) => run.includes('ls -dL /etc/corp/file'))).toEqual([
      true,
      true,
    ]);
  },
);

it.each(['k3s', 'rke2'] as const)('names the policy before a server of %s starts', (id) => {
  const cluster = (masters: number, auditLog: boolean) =>
    designWithInstaller(id, withTcpChecks(design(masters, { auditLog })));
  expect(planWithTexts(cluster(3, false), cluster(3, true)).steps('prepare')[0]?.run).toMatch(
    /^\*\*Before any server restarts.*audit-policy\.yaml/,
  );
  const { steps } = planWithTexts(cluster(3, true), cluster(5, true));
  expect(steps('prepare')[0]?.run).not.toContain('audit');
  expect(steps('add-master')[0]?.run).toMatch(/^First copy .*audit-policy\.yaml.* to master-4/);
});

it('refuses a flag that stops the API server only if the plan adds it', () => {
  const harmful = flags({ 'enable-admission-plugins': 'NodeRestriction,EventRateLimit' });
  const rulesOf = (from: Partial<Cluster>) =>
    checkedPlan(design(3, from), design(5, harmful)).problems.map(({ rule }) => rule);
  expect(rulesOf({})).toEqual(['control-plane/harmful-flag']);
  expect(rulesOf(harmful)).toEqual([]);
});
