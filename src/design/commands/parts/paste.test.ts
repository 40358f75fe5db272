import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../graph/topology-index.ts';
import { confirmedAddressesOf } from '../../model/provenance/placeholders.ts';
import { parseTopology } from '../../model/parsing/parse-topology.ts';
import { usedIds } from '../../model/ids.ts';
import { copiedTopLevelIds, type CopiedPart } from '../../model/copied-part.ts';
import { emptyTopology, type Topology } from '../../model/topology.ts';
import { templateById } from '../../model/templates/registry.ts';
import { parseCopiedSelection, looksLikeCopiedSelection } from '../../persistence/part-text.ts';
import { serialiseCopiedSelection } from '../../persistence/write-part.ts';
import { arbitraryTopology } from '../../../testing/generators/arbitrary-topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';
import { copySelectedElements, isEmptyCopy } from './copy-part.ts';
import { pastedTopLevelIds, planDuplicate, planPaste, type PastePlace } from './plan-paste.ts';

function copySelection(design: Topology, ids: Iterable<string>): CopiedPart {
  const index = indexTopology(design);
  return copySelectedElements(index, ids);
}

function applyOrThrow(design: Topology, command: Command | undefined): Topology {
  if (command === undefined) throw new Error('no command');
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

function afterPaste(design: Topology, part: CopiedPart, place: PastePlace = {}): Topology {
  const index = indexTopology(design);
  return applyOrThrow(design, planPaste(index, part, place));
}

function afterDuplicate(design: Topology, ids: Iterable<string>): Topology {
  const index = indexTopology(design);
  return applyOrThrow(design, planDuplicate(index, ids));
}

const stackedDesign = (): Topology => {
  const design = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  design.network.hostSubnets.push({ cidr: '10.0.0.0/24', stretched: true });
  return design;
};
const addedElements = <K extends 'hosts' | 'components' | 'links' | 'etcdClusters' | 'endpoints'>(
  before: Topology,
  after: Topology,
  list: K,
): Topology[K][number][] => after[list].slice(before[list].length) as Topology[K][number][];

it('gives a copied load balancer none of the faults in the files of the original', () => {
  const design = stackedDesign();
  const original = design.components.find(({ id }) => id === 'lb1');
  Object.assign(original ?? {}, { faults: [{ kind: 'masters-down', place: 'haproxy.cfg:3' }] });
  const copies = addedElements(design, afterDuplicate(design, ['lb1']), 'components');
  expect(copies.map((copy) => [copy.kind, 'faults' in copy])).toEqual([['load-balancer', false]]);
});

describe('copySelectedElements', () => {
  it('includes the hosts of a zone, their components and the links between them', () => {
    const design = stackedDesign();
    const part = copySelection(design, ['zone-a']);
    expect(part.topology.failureDomains.map(({ id }) => id)).toEqual(['zone-a']);
    expect(part.topology.hosts.every((host) => host.failureDomain === 'zone-a')).toBe(true);
    const kept = new Set(part.topology.components.map(({ id }) => id));
    expect(part.topology.links.every(({ from, to }) => kept.has(from) && kept.has(to))).toBe(true);
    expect(part.partial).toEqual(['etcd']);
    expect(part.carriers).toEqual([]);
  });

  it('includes the host of a component', () => {
    const part = copySelection(stackedDesign(), ['m1']);
    expect(part.carriers).toEqual(['host-m1']);
    expect(part.topology.components.map(({ id }) => id)).toEqual(['m1']);
  });

  it('ignores links without their ends', () => {
    const design = stackedDesign();
    expect(isEmptyCopy(copySelection(design, [design.links[0]?.id ?? '']))).toBe(true);
  });
});

describe('pasting', () => {
  it('gives new ids, unique names and the next free addresses of the subnet', () => {
    const before = stackedDesign();
    const after = afterDuplicate(before, ['host-m1']);
    const [host] = addedElements(before, after, 'hosts');
    const taken = new Set(before.hosts.flatMap((each) => each.addresses));
    expect(host?.failureDomain).toBe('zone-a');
    expect(before.hosts.map(({ name }) => name)).not.toContain(host?.name);
    expect(host?.addresses).toHaveLength(1);
    expect(taken.has(host?.addresses[0] ?? '')).toBe(false);
    expect(host?.addresses[0]).toMatch(/^10\.0\.0\./);
    // The copy's etcd member joins the existing cluster.
    expect(after.etcdClusters).toHaveLength(1);
    expect(after.etcdClusters[0]?.members).toHaveLength(4);
  });

  it('takes the next free address also if the subnet is only assumed', () => {
    const before = stackedDesign();
    before.network.hostSubnets = [];
    expect(
      addedElements(before, afterDuplicate(before, ['host-m1']), 'hosts')[0]?.addresses,
    ).toEqual(['10.0.0.16']);
  });

  it('keeps names and addresses in another design, with a new cluster', () => {
    const after = afterPaste(
      emptyTopology('other'),
      copySelection(stackedDesign(), ['zone-a', 'zone-b', 'zone-c']),
    );
    const names = (design: Topology): string[] => design.hosts.map(({ name }) => name);
    expect(names(after)).toEqual(names(stackedDesign()));
    expect(after.hosts[0]?.addresses).toEqual(stackedDesign().hosts[0]?.addresses);
    expect(after.etcdClusters[0]?.members).toHaveLength(3);
    expect(after.links).toHaveLength(stackedDesign().links.length);
  });

  it('puts a single component on the target host, or on a new one', () => {
    const before = stackedDesign();
    const part = copySelection(before, ['lb1']);
    const onto = afterPaste(before, part, { host: 'host-m3' });
    expect(addedElements(before, onto, 'hosts')).toEqual([]);
    expect(addedElements(before, onto, 'components')[0]).toMatchObject({ host: 'host-m3' });
    const free = afterPaste(before, part, { domain: 'zone-b' });
    const [host] = addedElements(before, free, 'hosts');
    expect(host?.failureDomain).toBe('zone-b');
    expect(addedElements(before, free, 'components')[0]).toMatchObject({ host: host?.id });
  });

  it('puts copies into their slots, also those of moved cards', () => {
    const before = { ...stackedDesign(), layout: { 'zone-a': { x: 5000, y: 700 } } };
    const after = afterPaste(before, copySelection(before, ['zone-a']), {});
    expect(after.layout).toEqual(before.layout);
  });

  it('puts a zone next to the zone where it is pasted', () => {
    const before = stackedDesign();
    const after = afterPaste(before, copySelection(before, ['zone-a']), { domain: 'zone-b' });
    expect(after.failureDomains.at(-1)).toMatchObject({ name: 'zone-d' });
    expect(after.failureDomains.at(-1)?.parent).toBeUndefined();
  });

  it('gives a second VIP of the same load balancers a new router id and address', () => {
    const before = stackedDesign();
    const after = afterDuplicate(before, ['vip']);
    const [vip] = addedElements(before, after, 'endpoints');
    expect(vip).toMatchObject({ kind: 'vip', virtualRouterId: 52, members: ['lb1', 'lb2'] });
    expect(vip).not.toMatchObject({ address: '10.0.0.100' });
  });
});

describe('copies in the design of their originals', () => {
  it('join the same etcd cluster, load balancers and VIP', () => {
    const before = stackedDesign();
    const after = afterDuplicate(before, ['zone-a']);
    const index = indexTopology(after);
    const [master] = addedElements(before, after, 'components').filter(
      ({ kind }) => kind === 'control-plane',
    );
    const [balancer] = addedElements(before, after, 'components').filter(
      ({ kind }) => kind === 'load-balancer',
    );
    const masters = index.controlPlanes.map(({ id }) => id);
    for (const { id } of index.loadBalancers) {
      const targets = (index.linksFrom.get(id) ?? []).map(({ to }) => to);
      expect(targets.toSorted()).toEqual(masters.toSorted());
    }
    expect(after.etcdClusters[0]?.members).toHaveLength(4);
    expect(index.vipsOf.get(balancer?.id ?? '')).toHaveLength(1);
    expect(masters).toContain(master?.id);
    const priorities = index.loadBalancers.map(({ priority }) => priority);
    expect(new Set(priorities).size).toBe(priorities.length);
  });

  it('join it also when they are pasted as text', () => {
    const before = stackedDesign();
    const after = afterPaste(before, copySelection(before, ['host-m1']), { domain: 'zone-b' });
    const [master] = addedElements(before, after, 'components');
    expect(after.etcdClusters[0]?.members).toHaveLength(4);
    expect(after.links.filter(({ to }) => to === master?.id).map(({ from }) => from)).toEqual([
      'lb1',
      'lb2',
    ]);
  });

  it('are a cluster of their own if masters and endpoint are copied together', () => {
    const before = stackedDesign();
    const after = afterDuplicate(before, [
      ...before.failureDomains.map(({ id }) => id),
      ...before.endpoints.map(({ id }) => id),
    ]);
    expect(after.etcdClusters.map(({ members }) => members.length)).toEqual([3, 3]);
    expect(after.links).toHaveLength(2 * before.links.length);
  });

  it('get all links again after a cut', () => {
    const ends = (design: Topology): string[] => {
      const names = new Map(
        [...design.components, ...design.endpoints].map(({ id, name }) => [id, name]),
      );
      const links = design.links.map(({ from, to }) => `${names.get(from)} ${names.get(to)}`);
      const members = design.endpoints.flatMap((endpoint) =>
        endpoint.kind === 'vip'
          ? endpoint.members.map((id) => `${endpoint.name} ${names.get(id)}`)
          : [],
      );
      return [...links, ...members].toSorted();
    };
    const design = stackedDesign();
    for (const cut of [['zone-a'], ['host-lb1'], ['vip']]) {
      const part = copySelection(design, cut);
      const left = applyOrThrow(design, { type: 'remove', ids: cut, contents: true });
      const index = indexTopology(left);
      const back = applyOrThrow(left, planPaste(index, part, {}, design));
      expect(ends(back)).toEqual(ends(design));
    }
  });

  it('join an external cluster too', () => {
    const before = templateById('external-5-5-3-zones')?.build() ?? emptyTopology('');
    const zone = before.failureDomains.find(({ kind }) => kind === 'zone');
    const after = afterDuplicate(before, [zone?.id ?? '']);
    expect(after.etcdClusters).toHaveLength(1);
    const masters = addedElements(before, after, 'components').filter(
      ({ kind }) => kind === 'control-plane',
    );
    for (const { id } of masters) {
      expect(after.links.some((link) => link.kind === 'stores-in' && link.from === id)).toBe(true);
    }
  });
});

describe('any part of any design', () => {
  const cases = fc.tuple(
    arbitraryTopology(),
    arbitraryTopology(),
    fc.array(fc.nat(), { maxLength: 6 }),
  );

  it('survives conversion to text, and the result can be opened', async () => {
    await fc.assert(
      fc.property(cases, fc.boolean(), ([from, into, picks], same) => {
        const all = [...usedIds(from)];
        const ids = picks.map((n) => all[n % Math.max(1, all.length)] ?? '');
        const part = copySelection(from, ids);
        fc.pre(!isEmptyCopy(part));
        const text = serialiseCopiedSelection(part);
        expect(looksLikeCopiedSelection(text)).toBe(true);
        const reading = parseCopiedSelection(text, 'clipboard');
        if (!reading.ok) throw new Error(reading.message.text.en);
        expect(copiedTopLevelIds(reading.part)).toEqual(copiedTopLevelIds(part));
        const target = same ? from : into;
        const after = afterPaste(target, reading.part, {});
        expect(parseTopology(JSON.parse(JSON.stringify(after))).ok).toBe(true);
        // In a cloud, any edit replaces a placeholder address that the provider reserves.
        const confirmed = (hosts: Topology['hosts']) =>
          hosts.map((host) => ({
            ...host,
            addresses: confirmedAddressesOf(host),
            placeholders: [],
          }));
        expect(confirmed(after.hosts.slice(0, target.hosts.length))).toEqual(
          confirmed(target.hosts),
        );
        expect(after.components.length).toBe(
          target.components.length + part.topology.components.length,
        );
        for (const id of usedIds(target)) expect(usedIds(after).has(id)).toBe(true);
      }),
    );
  });

  it('can be duplicated and connected', async () => {
    await fc.assert(
      fc.property(arbitraryTopology(), fc.nat(), (design, n) => {
        const all = [...usedIds(design)];
        const index = indexTopology(design);
        const id = all[n % Math.max(1, all.length)] ?? '';
        const command = planDuplicate(index, [id]);
        fc.pre(command !== undefined);
        const after = applyOrThrow(design, command);
        expect(parseTopology(JSON.parse(JSON.stringify(after))).ok).toBe(true);
        expect(pastedTopLevelIds(design, after)).not.toEqual([]);
      }),
    );
  });
});
