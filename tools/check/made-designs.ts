import * as fc from 'fast-check';
import { CliError } from '../../src/cli/cli-error.ts';
import { changeDesign } from '../../src/cli/edit/change-design.ts';
import { hostRoles, type RequestedChanges } from '../../src/cli/edit/changes.ts';
import { messageRenderer } from '../../src/cli/edit/voice.ts';
import { layerChangeIds } from '../../src/design/commands/offers/layer-change-ids.ts';
import { componentKinds } from '../../src/design/model/schema/components.ts';
import { endpointKinds } from '../../src/design/model/schema/endpoints.ts';
import { templates } from '../../src/design/model/templates/registry.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { applyPaletteDrops } from '../../src/page/app/testing/apply-palette-drops.ts';
import type { PaletteItem } from '../../src/page/store/session-store.ts';
import { importedDesign, hostFilesOf } from '../../src/testing/imports/host-files.ts';

// Designs as people make them: from templates, drops in any order, lists of hosts, imports with
// files left out, and then `edit`.

/** How a design is made, as plain data that fast-check can print and shrink. */
export interface Making {
  readonly start:
    | { readonly template: string }
    | { readonly drops: readonly PaletteItem[] }
    | { readonly list: string };
  readonly edits: readonly RequestedChanges[];
  /** If present, the design is exported, and the files that these flags keep are imported. */
  readonly keeps: readonly boolean[] | undefined;
}

const drop = fc.oneof(
  {
    weight: 8,
    arbitrary: fc
      .constantFrom(...componentKinds, 'control-plane', 'etcd')
      .map((kind): PaletteItem => ({ make: 'component', kind })),
  },
  {
    weight: 1,
    arbitrary: fc
      .constantFrom(...endpointKinds)
      .map((kind): PaletteItem => ({ make: 'endpoint', kind })),
  },
  {
    weight: 2,
    arbitrary: fc
      .constantFrom('zone', 'zone', 'rack', 'hypervisor')
      .map((kind): PaletteItem => ({ make: 'failure-domain', kind })),
  },
);

const list = fc
  .record({
    masters: fc.integer({ min: 1, max: 5 }),
    balancers: fc.integer({ min: 0, max: 3 }),
    members: fc.constantFrom(0, 0, 1, 3),
    zones: fc.integer({ min: 0, max: 3 }),
    isRouted: fc.boolean(),
  })
  .map(({ masters, balancers, members, zones, isRouted }) => {
    const rows = (
      [
        ['master', masters, 20],
        ['lb', balancers, 10],
        ['etcd', members, 30],
      ] as const
    ).flatMap(([role, count, first]) =>
      Array.from({ length: count }, (_, at) => {
        const zone = zones === 0 ? 0 : at % zones;
        return [
          `${role}-${at + 1}`,
          role,
          `10.20.${isRouted ? zone : 0}.${first + at + 1}`,
          zones === 0 ? '' : `dc${zone}`,
        ].join();
      }),
    );
    return ['name,role,address,zone', ...rows].join('\n');
  });

const hostName = fc.constantFrom('master-1', 'master-2', 'master-3', 'lb-1', 'lb-2', 'new-1');
const edit = fc.oneof<fc.Arbitrary<RequestedChanges>[]>(
  fc
    .record(
      {
        name: hostName,
        roles: fc.subarray([...hostRoles]),
        zone: fc.constantFrom('zone-a', 'zone-b', 'dc0'),
        hypervisor: fc.constantFrom('pve-a', 'pve-b'),
        address: fc.constantFrom('10.20.0.77', '10.20.1.78'),
      },
      { requiredKeys: ['name'] },
    )
    .map((host) => ({ hosts: [host] })),
  fc.constant({
    hosts: ['master-1', 'master-2', 'master-3'].map((name) => ({ name, hypervisor: 'pve-a' })),
  }),
  hostName.map((name) => ({ remove: [name] })),
  fc.constantFrom('10.20.0.10', '10.20.0.10', '10.9.0.10').map((vip) => ({ vip })),
  fc.constantFrom('2hosts', 'zone', 'zone+host', 'rack').map((survive) => ({ survive })),
  fc.constantFrom(...layerChangeIds).map((id) => ({ apply: [id] })),
  fc
    .constantFrom<Record<string, unknown>>(
      { 'api-vip.check': 'none' },
      { 'api-vip.port': 8443 },
      { 'lb-1.software': 'nginx' },
      { 'lb-2.port': 8443 },
      { 'cluster.endpoint': '' },
      { 'cluster.endpoint': 'api.bank.example' },
      { 'cluster.endpoint': '10.20.0.21' },
    )
    .map((set) => ({ set })),
);

export const making: fc.Arbitrary<Making> = fc.record({
  start: fc.oneof(
    fc.constantFrom(...templates).map(({ id }) => ({ template: id })),
    fc.array(drop, { minLength: 3, maxLength: 12 }).map((drops) => ({ drops })),
    list.map((text) => ({ list: text })),
  ),
  edits: fc.array(edit, { maxLength: 3 }),
  keeps: fc.option(fc.array(fc.boolean(), { minLength: 7, maxLength: 7 }), {
    nil: undefined,
    freq: 2,
  }),
});

export async function makeDesign({ start, edits, keeps }: Making): Promise<Topology> {
  let design =
    'template' in start
      ? templates.find(({ id }) => id === start.template)!.build()
      : 'drops' in start
        ? applyPaletteDrops(start.drops.map((item) => ({ item })))
        : (await importedDesign([{ file: 'hosts.csv', text: start.list }]))!;
  for (const changes of edits) {
    try {
      design = changeDesign(design, changes, messageRenderer('en'));
    } catch (error) {
      // Not every edit fits every design.
      if (!(error instanceof CliError)) throw error;
    }
  }
  if (keeps === undefined) return design;
  const files = hostFilesOf(design).filter((_, at) => keeps[at % keeps.length]);
  return (await importedDesign(files)) ?? design;
}
