import { expect, it } from 'vitest';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { listChanges } from '../../design/diff/list-changes.ts';
import { buildBundle } from '../../bundle/bundle.ts';
import { importConfigs, isConfig } from '../configs/read-configs.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { designAsRunning } from './design-as-running.ts';
import { alignIdsForComparison, isClusterOf } from './same-design.ts';

const buildTemplate = (id: string): Topology => templates.find((each) => each.id === id)!.build();
const design = buildTemplate('stacked-3-zones');

function hostConfigFilesOf(running: Topology, folder = 'hosts/') {
  return buildBundle(running, { language: 'en' })
    .files.map(({ path, content }) => ({ file: path, text: content }))
    .filter((config) => config.file.startsWith(folder) && isConfig(config));
}

async function changedKeys(
  files: ReturnType<typeof hostConfigFilesOf>,
  of = design,
): Promise<string[]> {
  const running = await designAsRunning(of, files);
  return listChanges(of, running!.topology).map(({ key }) => key);
}

it.each(['stacked-3-zones', 'lb-on-masters', 'external-5-5-3-zones'])(
  'finds no change in the files of %s itself',
  async (id) => {
    expect(await changedKeys(hostConfigFilesOf(buildTemplate(id)), buildTemplate(id))).toEqual([]);
  },
);

it('finds a setting that differs, also in the files of one host', async () => {
  const vip = design.endpoints[0]?.id ?? '';
  const patch = { virtualRouterId: 77 };
  const running = runCommands(design, {
    type: 'update-element',
    collection: 'endpoints',
    id: vip,
    patch,
  });
  for (const folder of ['hosts/', 'hosts/lb-1/']) {
    expect(await changedKeys(hostConfigFilesOf(running, folder))).toEqual([
      `property ${vip} virtualRouterId`,
    ]);
  }
});

it('finds a master that gets no requests, and one that the design lacks', async () => {
  const host = design.hosts.find(({ name }) => name === 'master-3')?.id ?? '';
  const smaller = runCommands(design, { type: 'remove', ids: [host] });
  expect(await changedKeys(hostConfigFilesOf(smaller, 'hosts/lb-'))).toEqual([
    'link forwards lb-1 master-3',
    'link forwards lb-2 master-3',
  ]);
  const running = await designAsRunning(smaller, hostConfigFilesOf(design));
  expect(running?.topology.hosts.map(({ name }) => name)).toContain('master-3');
});

it('recognises the cluster of a design by its addresses, whatever the ids', async () => {
  const { result } = await importConfigs(hostConfigFilesOf(design));
  const imported = result.design!.topology;
  expect(isClusterOf(design, imported)).toBe(true);
  const elsewhere = imported.hosts.map((host, at) => ({ ...host, addresses: [`10.9.9.${at}`] }));
  expect(isClusterOf(design, { ...imported, hosts: elsewhere })).toBe(false);
  const ids = new Set(design.hosts.map(({ id }) => id));
  expect(alignIdsForComparison(imported, design).hosts.every(({ id }) => ids.has(id))).toBe(true);
});
