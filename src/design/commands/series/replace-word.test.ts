import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import { withDesignName } from '../../model/with-design-name.ts';
import type { Topology } from '../../model/topology.ts';
import { changedClusterWord, planReplaceWord } from './replace-word.ts';

function production(backupTarget = 's3://etcd/prd'): Topology {
  const design = topology()
    .cluster({ clusterName: 'nl-prd', endpoint: 'k8s-prd.preprd.test' })
    .stacked(3)
    .workers(1)
    .externalLoadBalancer([])
    .cloudLoadBalancer()
    .build();
  for (const each of [...design.hosts, ...design.components, ...design.endpoints])
    each.name = `prd-${each.name}`;
  for (const each of design.endpoints) {
    if (each.kind === 'cloud-lb') each.address = 'api-prd.cloud.test';
    if (each.kind === 'external-lb') each.devices = [{ name: 'f5-prd01' }, { name: 'f5-prd02' }];
  }
  design.etcdClusters[0]!.backupTarget = backupTarget;
  return design;
}

const toStaging = (design: Topology) =>
  planReplaceWord(indexTopology(design), { from: 'prd', to: 'stg' });

it('leaves the old word nowhere, but does not touch a longer word', () => {
  const { command, changes } = toStaging(production());
  const text = JSON.stringify(runCommands(production(), command));
  expect(text.match(/[a-z]*prd/g)).toEqual(['preprd']);
  expect(changes.filter(({ after }) => !text.includes(`"${after}"`))).toEqual([]);
  expect(changes.map(({ before }) => before)).toEqual(
    expect.arrayContaining(['nl-prd', 's3://etcd/prd', 'f5-prd01', 'api-prd.cloud.test']),
  );
});

it('says that a backup target without the word is unchanged', () => {
  const notesOf = (design: Topology): string =>
    toStaging(design)
      .unchanged.map((note) => renderMessage(note, 'en'))
      .join(' ');
  expect(notesOf(production())).not.toContain('backup');
  expect(notesOf(production('s3://etcd/main'))).toContain(
    'The backup target does not contain “prd”',
  );
});

it.each([
  ['stg-master-1', { from: 'prd', to: 'stg' }],
  ['prd-boss-1', undefined],
  ['prd-master-7', undefined],
  ['stg-boss-1', undefined],
])('takes the rename of prd-master-1 to %s for a change of the word %o', (name, word) => {
  const before = production();
  const after = runCommands(before, { type: 'rename', id: 'host-m1', name });
  expect(changedClusterWord(before, after)).toEqual(word);
});

it('replaces a word with digits, but not the start of a longer number', () => {
  const design = production('s3://dc1/dc12/k8s01');
  const afterReplacing = (from: string): string[] =>
    planReplaceWord(indexTopology(design), { from, to: 'x' }).changes.map(({ after }) => after);
  expect(afterReplacing('k8s')).toEqual(['x-prd.preprd.test', 's3://dc1/dc12/x01']);
  expect(afterReplacing('dc1')).toEqual(['s3://x/dc12/k8s01']);
  expect(afterReplacing('.*')).toEqual([]);
});

it('offers the replacement in a copy of an existing cluster, and says that it still counts as one', () => {
  const before = production();
  before.checks.running = true;
  const after = runCommands(before, { type: 'rename', id: 'host-m1', name: 'stg-master-1' });
  expect(changedClusterWord(before, after)).toEqual({ from: 'prd', to: 'stg' });
  expect(renderMessage(toStaging(after).unchanged.at(-1)!, 'en')).toContain('existing cluster');
});

it.each([
  ['nl-prd (copy)', 'nl-stg'],
  ['nl-prd（副本 2）', 'nl-stg'],
  ['Shop PRD (copy 2)', 'Shop STG'],
  ['Prd in Delft', 'Stg in Delft'],
  ['Production (copy)', 'Production (copy)'],
])('renames the design %s to %s, or says that its name stays', (name, expected) => {
  const design = withDesignName(production(), name);
  const { command, unchanged } = toStaging(design);
  expect(runCommands(design, command).metadata.name).toBe(expected);
  expect(renderMessage(unchanged[0]!, 'en').includes('design name')).toBe(name === expected);
});

it('lists a certificate name and a note under their fields', () => {
  const design = production();
  design.cluster.kubeadm = { ClusterConfiguration: { apiServer: { certSANs: ['api.prd.test'] } } };
  design.notes = [{ id: 'n', text: 'Ask the prd team' }];
  const rows = toStaging(design).changes.map(
    ({ kind, after }) => `${renderMessage(kind, 'en')}: ${after}`,
  );
  expect(rows).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/kubeadm.*: api\.stg\.test$/),
      'Note: Ask the stg team',
      'Host: stg-master-1',
      'Device: f5-stg01',
    ]),
  );
});

it.each(['db', 'k8s', 'example', 'oidc', 'stacked', 'm1', 'api'])(
  'does not take “%s” in an address, a fixed domain, a flag name, a choice or an ID for a name',
  (from) => {
    const design = topology().stacked(1).build();
    design.hosts[0]!.addresses = ['2001:db8::1'];
    design.cluster.imageRegistry = 'registry.k8s.io';
    design.cluster.endpoint = 'a.example.internal';
    design.cluster.apiServerOptions = [{ name: 'oidc-client-id', value: 'a' }];
    design.checks.waivers = [{ rule: 'api/version', severity: 'off', reason: 'Lab' }];
    design.scenarios = [{ id: 's', name: 'A', steps: [{ action: 'fail', targets: ['m1'] }] }];
    expect(planReplaceWord(indexTopology(design), { from, to: 'x' }).changes).toEqual([]);
  },
);
