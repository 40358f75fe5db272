import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { InstallerId } from '../../design/model/control-plane/installer.ts';
import type { CloudLoadBalancer, Topology } from '../../design/model/topology.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { BundleDownload } from '../config-files/download.ts';
import { buildDesignBundleInSteps } from '../design-bundle.ts';

function designIn(
  provider: CloudLoadBalancer['provider'],
  installer: InstallerId,
  masters: number,
  patch: Partial<CloudLoadBalancer> = {},
): Topology {
  return withAddressesByName(
    topology()
      .cluster({ installer, environment: provider, endpoint: 'k8s.corp.test' })
      .zones(3)
      .stacked(masters)
      .workers(1)
      .cloudLoadBalancer(provider, { address: '', ...patch })
      .build(),
  );
}

function fileOf(design: Topology, path: string, download: BundleDownload = 'installer'): string {
  const { files } = runToEnd(buildDesignBundleInSteps(design, 'en', { download }));
  return files.find((file) => file.path === path)?.content ?? '';
}

const stepsOf = (design: Topology, download: BundleDownload): string =>
  design.cluster.installer === 'kubeadm' && download === 'installer'
    ? fileOf(design, 'RUNBOOK.md').replace(/^## The API does not respond[^]*/m, '')
    : fileOf(design, 'README.md', download).replace(/^## If [^]*/m, '');

/** The command with which each installer's masters join. */
const joins = {
  kubeadm: /kubeadm join --config.*join\.yaml|join\.sh/,
  k3s: /get\.k3s\.io/,
  rke2: /get\.rke2\.io/,
  k0s: /^k0sctl apply(?!.*--dry-run)/,
  kubespray: /cluster\.yml/,
  kubekey: /kk create cluster/,
  kubeasz: /ezctl setup/,
} as const;
const downloads = ['installer', 'configs'] as const;

it.each(Object.keys(joins) as (keyof typeof joins)[])(
  'on Google Cloud, %s makes each master a target after it has joined, and before the labels',
  async (installer) => {
    await fc.assert(
      fc.property(fc.constantFrom(3, 5), fc.constantFrom(...downloads), (count, download) => {
        const later = Array.from({ length: count - 1 }, (_, at) => `master-${at + 2}`);
        const text = stepsOf(designIn('gcp', installer, count), download);
        const lines = Array.from(text.matchAll(/^```sh\n(.*?)^```/gms), ([, block]) => block)
          .join('')
          .split('\n');
        const applies = lines.flatMap((line, at) =>
          /^terraform .* apply/.test(line) ? { at, leftOut: line.match(/master-\d/g) ?? [] } : [],
        );
        const leftOutAt = (line: number) => applies.findLast(({ at }) => at < line)?.leftOut;
        const joining = lines.flatMap((line, at) => (joins[installer].test(line) ? at : []));
        expect(applies[0]?.leftOut).toEqual(later);
        expect(joining).not.toEqual([]);
        for (const at of joining) {
          // The runbook joins one named host at a time. A README joins all before the next `apply`.
          const named = /\.\/on (\S+) [^|]*join\.sh/.exec(lines[at] ?? '')?.[1];
          const masters = later.filter((name) => named === undefined || named === name);
          expect(leftOutAt(at)).toEqual(expect.arrayContaining(masters));
        }
        expect(leftOutAt(lines.findIndex((line) => line.includes('label-nodes.sh')))).toEqual([]);
        expect(applies.at(-1)?.leftOut).toEqual([]);
      }),
      { numRuns: 3 },
    );
  },
);

it.each(['', 'k8s.corp.test', 'k8s-api.example.internal'])(
  'asks for the DNS record whatever name the load balancer has: “%s”',
  (address) => {
    expect(fileOf(designIn('gcp', 'k3s', 3, { address }), 'README.md')).toContain(
      'Point `k8s.corp.test` to the name or address that your provider assigned to',
    );
  },
);

it('has no step that creates the load balancer of Google Cloud for Talos', () => {
  const design = designIn('gcp', 'talos', 3);
  expect(fileOf(design, 'README.md')).not.toContain('terraform -chdir');
  expect(fileOf(design, 'README.md')).toMatch(/^\d+\. \*\*Do this manually.*guest agent/m);
  expect(fileOf(design, 'cloud/gcp/README.md')).toContain('**Do not use these files.**');
});

it('says how to admit the operator before the first apply, and setup.sh only at its end', () => {
  const design = designIn('aws', 'kubeadm', 3);
  expect(fileOf(design, 'README.md', 'configs')).toMatch(
    /operator_cidrs[^]*AWS_REGION[^]*aws init/,
  );
  expect(fileOf(design, 'setup.sh')).toMatch(
    /^remind [^]*`kubeconfig` file secret.*\n.*operator_cidrs/m,
  );
  expect(fileOf(design, 'cloud/aws/main.tf')).toMatch(/"operator_cidrs" \{[^}]*default += \[\]/);
});

it.each([
  ['gcp', {}, /apply -var "joining=\[\\"\$lost\\"\]"[^]*join\.sh[^]*gcp apply\n/],
  ['aws', { targetType: 'instance' }, /a different cloud instance[^]*join\.sh[^]*aws apply\n/],
] as const)('makes a replaced master a target again on %s', (provider, patch, order) => {
  const runbook = fileOf(designIn(provider, 'kubeadm', 3, patch), 'RUNBOOK.md');
  expect(runbook.split(/^## /m).find((each) => each.startsWith('Replace a master'))).toMatch(order);
  expect(fileOf(designIn(provider, 'k0s', 3, patch), 'README.md')).toMatch(
    /is lost\n[^]*a different cloud instance.*apply`/,
  );
});

it.each(['aws', 'gcp', 'azure'] as const)(
  'keeps every name at %s after a rename',
  async (provider) => {
    await fc.assert(
      fc.property(fc.stringMatching(/^[a-z][a-z-]{0,30}$/), fc.boolean(), (name, isPublic) => {
        const [before = [], after = []] = [{}, { name }].map((renamed) => {
          const patch = { scheme: isPublic ? 'internet-facing' : 'internal', ...renamed } as const;
          const text = fileOf(designIn(provider, 'rke2', 3, patch), `cloud/${provider}/main.tf`);
          return text.split(/^(?=resource |output )/m).slice(1);
        });
        const withoutKeptName = (block: string): string =>
          block.includes('ignore_changes = [name]') ? block.replace(/^ {2}name .*\n/m, '') : block;
        expect(after.map(withoutKeptName)).toEqual(before.map(withoutKeptName));
      }),
      { numRuns: 3 },
    );
  },
);

it.each([
  ['kubespray', true],
  ['k0s', true],
  ['k3s', false],
] as const)('points the masters of %s to themselves on Azure: %s', (installer, isNeeded) => {
  const design = designIn('azure', installer, 3, { selfAccess: 'hosts-file' });
  const order = stepsOf(design, 'installer').match(
    /1i \S+ k8s\.corp\.test|cluster\.yml|^k0sctl apply \S+ \S+$/gm,
  );
  expect(order?.map((each) => each.startsWith('1i')) ?? []).toEqual(
    isNeeded ? [true, false, true, true] : [],
  );
});
