import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { DesignDraft } from '../../design/commands/draft.ts';
import { growLayer } from '../../design/commands/layers/grow.ts';
import { shrinkLayer } from '../../design/commands/layers/shrink.ts';
import { hostsOf } from '../../design/graph/domains.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { verbatim } from '../../design/model/message.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import { hasChosenAddress } from '../../design/model/schema/endpoint-traits.ts';
import type { Endpoint, Topology } from '../../design/model/topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import { optionsOfChooser, SwitchingUser } from '../../testing/edits/switching-user.ts';
import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import type { Chooser } from './choosers.ts';
import { isPlaceholderIn, listedPlaceholders } from '../../testing/designs/placeholders.ts';

const back = 'Restores your previous values for this option';

/** Ordinary designs with settings that a switch would reset, some with an etcd witness. */
const designs = fc
  .tuple(
    ordinaryDesign.filter(({ hosts }) => hosts.length < 30),
    fc.boolean(),
  )
  .map(([design, hasWitness]) => {
    const user = new SwitchingUser(design);
    const environment = design.endpoints[0]!['provider'] ?? design.cluster.environment;
    user.edit({
      type: 'update-settings',
      part: 'cluster',
      patch: { apiServerPort: 7443, environment },
    });
    user.edit((draft) => {
      for (const { id } of draft.index.loadBalancers)
        draft.patch('components', id, { maxConnections: 7777 });
      for (const { id, kind } of design.endpoints)
        if (kind === 'vip') draft.patch('endpoints', id, { virtualRouterId: 77 });
      if (!hasWitness) return;
      const host = draft.create({ type: 'add-host', name: 'witness', addresses: ['10.0.0.250'] });
      draft.run({ type: 'add-component', kind: 'etcd', target: { host } });
    });
    return user.design;
  });

const choosers = Object.keys(optionsOfChooser) as Chooser[];
const switchOf = (chooser: Chooser) =>
  fc.tuple(fc.constant(chooser), fc.constantFrom(...optionsOfChooser[chooser]));
const anySwitch = fc.constantFrom(...choosers, 'front').chain(switchOf);

it('gives the same design after any options of a chooser and back', async () => {
  const reached = countCases();
  const tours = fc
    .constantFrom(...choosers, 'front', 'front')
    .chain((chooser) => fc.array(switchOf(chooser), { minLength: 2, maxLength: 4 }));
  await fc.assert(
    fc.property(designs, tours, fc.boolean(), (start, [first, ...others], isFromStart) => {
      const [chooser] = first!;
      const user = new SwitchingUser(start);
      if (!isFromStart) user.choose(...first!);
      const [left, option] = [user.design, user.option(chooser)];
      // A DNS name with health checks has two variants, and two clouds have no way back.
      fc.pre(option !== undefined && option !== 'dnsChecked');
      fc.pre(chooser !== 'environment' || user.option('front') !== 'cloud');
      for (const each of others) if (each[1] !== option) user.choose(...each);
      fc.pre(user.option(chooser) !== option);
      expect(user.choose(chooser, option)).toContain(back);
      expect(user.design).toEqual(left);
      reached(left);
    }),
  );
});

/** What the user has entered, without ids. */
function enteredValuesOf(design: Topology): unknown {
  const { hosts, componentsOnHost } = indexTopology(design);
  return {
    cluster: design.cluster,
    examples: listedPlaceholders(design).toSorted(),
    // k0s gives a default name to a VIP that is called `kube-vip`.
    endpoint: { ...design.endpoints[0], id: '', name: '', members: [] },
    links: design.links.length,
    etcd: design.etcdClusters.map((each) => ({ ...each, members: each.members.length })),
    hosts: Object.fromEntries(
      Array.from(hosts.values(), (host) => [host.name, { ...host, id: '' }]),
    ),
    programs: Object.fromEntries(
      Array.from(hosts.values(), ({ id, name }) => [
        name,
        Object.fromEntries(
          (componentsOnHost.get(id) ?? []).map((each) => [
            each.kind,
            { ...each, id: '', host: '' },
          ]),
        ),
      ]),
    ),
  };
}

it('returns to the first choices of several choosers in any order', async () => {
  const compared = ['front', 'placement', 'installer'] as const;
  await fc.assert(
    fc.property(
      designs,
      fc.array(fc.constantFrom(...compared).chain(switchOf), { minLength: 2, maxLength: 7 }),
      fc.shuffledSubarray([...compared], { minLength: 3 }),
      (start, switches, order) => {
        // This does not cover a stacked witness, which a switch of etcd after another edit drops.
        const { etcdMembers, controlPlanes } = indexTopology(start);
        fc.pre(
          start.etcdClusters[0]!.placement === 'external' ||
            etcdMembers.length === controlPlanes.length,
        );
        const user = new SwitchingUser(start);
        const first = order.map((chooser) => [chooser, user.option(chooser)!] as const);
        for (const [chooser, option] of [...switches, ...first]) user.choose(chooser, option);
        expect(enteredValuesOf(user.design)).toEqual(enteredValuesOf(start));
      },
    ),
  );
});

/** Designs as an import leaves them: with open questions, a waiver, a standby link and a fault. */
const importedDesigns = designs.map((design): Topology => {
  const { loadBalancers, etcdMembers } = indexTopology(design);
  const [balancer] = loadBalancers;
  const etcd = design.etcdClusters[0]!;
  const unknown = [
    { fact: 'endpoint' },
    { fact: 'kubernetes-version' },
    { fact: 'certificate-lifetime', element: etcd.id },
    { fact: 'address', element: etcdMembers[0]!.host },
    ...loadBalancers.map(({ id }) => ({ fact: 'port', element: id })),
  ];
  const waivers = [...loadBalancers, design.endpoints[0]!].map(({ id }, at) => ({
    rule: 'lb/health-check-tcp',
    element: id,
    severity: 'off' as const,
    reason: `Reason ${at}`,
  }));
  return {
    ...design,
    checks: { ...design.checks, running: false, unknown, waivers },
    etcdClusters: [{ ...etcd, certificateDays: undefined }],
    components: design.components.map((each) =>
      each === balancer
        ? { ...balancer, healthCheck: 'tcp', faults: [{ kind: 'tls-twice', place: 'haproxy.cfg' }] }
        : each,
    ),
    links: design.links.map((each) =>
      each === design.links.find(({ from }) => from === balancer?.id)
        ? { ...each, mode: 'standby' }
        : each,
    ),
  };
});

/** The links, open questions and waivers, with the names of hosts instead of ids. */
function referencesOf(design: Topology): string[] {
  const { hosts, components, endpoints } = indexTopology(design);
  const nameOf = (id = ''): string => {
    const { kind, host } = components.get(id) ?? endpoints.get(id) ?? { kind: '', host: id };
    return `${kind} ${hosts.get(String(host))?.name ?? ''}`;
  };
  return [
    ...design.links.map((each) => `${nameOf(each.from)} ${nameOf(each.to)} ${each['mode']}`),
    ...(design.checks.unknown ?? []).map(({ fact, element }) => `${fact} ${nameOf(element)}`),
    ...design.checks.waivers.map(({ reason, element }) => `${reason} ${nameOf(element)}`),
  ].toSorted();
}

it('changes no value, link, question or waiver by a round trip with an unrelated edit', async () => {
  await fc.assert(
    fc.property(importedDesigns, anySwitch, (start, [chooser, other]) => {
      const user = new SwitchingUser(start);
      const option = user.option(chooser);
      // This does not cover a stacked witness, which a switch of etcd after another edit drops.
      fc.pre(
        chooser !== 'placement' || user.host('witness') === undefined || option === 'external',
      );
      user.choose(chooser, other);
      fc.pre(option !== undefined && ![option, undefined].includes(user.option(chooser)));
      user.edit({ type: 'update-settings', part: 'metadata', patch: { description: 'Later' } });
      user.choose(chooser, option);
      expect(enteredValuesOf(user.design), `${chooser} to ${other}`).toEqual(
        enteredValuesOf(start),
      );
      expect(referencesOf(user.design), `${chooser} to ${other}`).toEqual(referencesOf(start));
    }),
  );
});

it('keeps a typed API name, and a typed address in every endpoint that can hold it', async () => {
  const reached = countCases();
  const tours = fc.array(anySwitch, { minLength: 1, maxLength: 5 });
  await fc.assert(
    fc.property(
      designs,
      fc.constantFrom('10.0.0.200', '10.7.0.200'),
      tours,
      (start, address, switches) => {
        const user = new SwitchingUser(start);
        const [{ id, kind }] = start.endpoints as [Endpoint];
        fc.pre(kind !== 'cloud-lb');
        user.edit((draft) => draft.patch('endpoints', id, { address }));
        user.edit({
          type: 'update-settings',
          part: 'cluster',
          patch: { endpoint: 'api.corp.test' },
        });
        for (const each of switches) {
          user.choose(...each);
          expect(user.design.cluster.endpoint).toBe('api.corp.test');
          const [endpoint] = user.design.endpoints;
          if (!hasChosenAddress(endpoint)) continue;
          expect([endpoint.address, isPlaceholderIn(user.design, address)]).toEqual([
            address,
            false,
          ]);
          reached(start);
        }
      },
    ),
  );
});

const nodesOf = (design: Topology) => {
  const index = indexTopology(design);
  return hostsOf(index, [...index.controlPlanes, ...index.workers]);
};
const firstMaster = ({ index }: DesignDraft): string => index.controlPlanes[0]!.host;

/** Edits between two switches. `freed` are the addresses of the hosts that the first has removed. */
const edits: Readonly<Record<string, (draft: DesignDraft, freed: readonly string[]) => unknown>> = {
  addWorker: (draft) => growLayer(draft, 'worker'),
  addMaster: (draft) => growLayer(draft, 'control-plane'),
  dropWorker: (draft) => shrinkLayer(draft, draft.index.workers, 1),
  dropMaster: (draft) =>
    draft.index.controlPlanes.length > 2 && shrinkLayer(draft, draft.index.controlPlanes, 1),
  rename: (draft) => draft.run({ type: 'rename', id: firstMaster(draft), name: 'typed' }),
  address: (draft) => draft.patch('hosts', firstMaster(draft), { addresses: ['10.0.0.222'] }),
  reuseAddress: (draft, [address]) => {
    const isFree = !draft.index.topology.hosts.some(({ addresses }) => addresses[0] === address);
    if (address && isFree) draft.patch('hosts', firstMaster(draft), { addresses: [address] });
  },
  renumber: (draft) => {
    for (const [at, { id }] of draft.index.topology.hosts.entries())
      draft.patch('hosts', id, { addresses: [`10.9.0.${at + 1}`] });
  },
  note: (draft) => draft.run({ type: 'add-note', text: 'typed', on: firstMaster(draft) }),
  zone: (draft) => draft.run({ type: 'add-failure-domain', kind: 'zone' }),
  pods: (draft) =>
    draft.run({
      type: 'update-settings',
      part: 'cluster',
      patch: { podSubnets: ['172.20.0.0/16'] },
    }),
};

const typedAddresses = (design: Topology): string[] =>
  design.hosts
    .flatMap(({ addresses }) => addresses)
    .filter((each) => !isPlaceholderIn(design, each));
const typedHosts = (design: Topology, hosts = design.hosts): string[] =>
  hosts
    .filter(({ addresses }) => !isPlaceholderIn(design, addresses[0] ?? ''))
    .map(({ name, addresses, failureDomain }) => `${name} ${addresses} ${failureDomain}`);
const isUp = (design: Topology): boolean =>
  explainScenario(indexTopology(design), { failed: [] }).api === 'available';

it('keeps what was entered before a switch and after it', async () => {
  const step = fc.oneof(
    { weight: 2, arbitrary: fc.constantFrom(...Object.keys(edits)) },
    anySwitch,
  );
  await fc.assert(
    fc.property(
      designs,
      fc.constantFrom<Chooser>('front', 'placement', 'installer').chain(switchOf),
      fc.array(step, { minLength: 1, maxLength: 5 }),
      (start, [chooser, other], steps) => {
        const user = new SwitchingUser(start);
        const option = user.option(chooser)!;
        user.choose(chooser, other);
        const displaced = start.hosts.filter(({ name }) => user.host(name) === undefined);
        const freed = displaced.flatMap(({ addresses }) => addresses);
        for (const each of steps) {
          if (typeof each === 'string') user.edit((draft) => edits[each]!(draft, freed));
          else if (each[0] !== chooser) user.choose(...each);
        }
        const before = user.design;
        fc.pre(user.option(chooser) !== option && user.option(chooser) !== undefined);
        fc.pre(option !== 'cloud' || before.cluster.environment === start.cluster.environment);
        const ordinary = new SwitchingUser(before);
        ordinary.choose(chooser, option);
        const said = user.choose(chooser, option);
        const now = user.design;

        expect(said).toContain(back);
        expect(parseTopology(now).ok).toBe(true);
        // The removed hosts are back. If one has lost its address, the option has said so.
        const outdated = said.find((each) => each.startsWith('Suggests a new')) ?? '';
        const isChanged = steps.includes('renumber') || steps.includes('reuseAddress');
        // This does not cover which etcd hosts return after a master was dropped: they are fewer.
        const isShrunk = chooser === 'placement' && steps.includes('dropMaster');
        const unchanged = displaced
          .filter(({ name }) => !isShrunk || user.host(name) !== undefined)
          .filter(({ name }) => !isChanged || !outdated.includes(name));
        expect(typedHosts(now)).toEqual(expect.arrayContaining(typedHosts(start, unchanged)));
        // The later edits are still there.
        expect(typedHosts(now)).toEqual(
          expect.arrayContaining(typedHosts(before, nodesOf(before))),
        );
        expect(user.index.workers).toHaveLength(ordinary.index.workers.length);
        // This does not cover a rack that the ordinary switch adds for a host in a new zone.
        const locations = now.failureDomains.filter(
          ({ id }) => indexTopology(before).domains.has(id) || !user.index.hostsIn.has(id),
        );
        expect([now.notes?.length, locations, now.cluster.podSubnets]).toEqual([
          before.notes?.length,
          before.failureDomains,
          before.cluster.podSubnets,
        ]);
        // No name or address occurs twice, no host is empty, and no guess has become a value.
        const values = now.hosts.flatMap(({ name, addresses }) => [name, ...addresses]);
        expect(values.filter((each, at) => values.indexOf(each) !== at)).toEqual([]);
        expect(now.hosts.filter(({ id }) => !user.index.componentsOnHost.has(id))).toEqual([]);
        expect(user.past.flatMap(typedAddresses)).toEqual(
          expect.arrayContaining(typedAddresses(now)),
        );
        expect(isUp(now) || !isUp(start) || !isUp(ordinary.design)).toBe(true);
      },
    ),
  );
});

it('keeps the nodes of a design that has replaced the one with the earlier option', async () => {
  await fc.assert(
    fc.property(designs, designs, anySwitch, (start, pasted, [chooser, other]) => {
      const user = new SwitchingUser(start);
      const option = user.option(chooser);
      user.choose(chooser, other);
      user.edit({ type: 'restore-version', topology: pasted, label: verbatim('Paste') });
      fc.pre(option !== undefined && user.option(chooser) !== option);
      const ordinary = new SwitchingUser(pasted);
      for (const each of [user, ordinary]) each.choose(chooser, option);
      const now = user.design;
      expect(parseTopology(now).ok).toBe(true);
      expect(nodesOf(now)).toEqual(expect.arrayContaining([...nodesOf(pasted)]));
      expect(now.hosts.filter(({ id }) => !user.index.componentsOnHost.has(id))).toEqual([]);
      expect(isUp(now) || !isUp(start) || !isUp(ordinary.design)).toBe(true);
    }),
  );
});

it('names each host that a switch removes, and each version, port and setting that it resets', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(designs, fc.array(anySwitch, { minLength: 1, maxLength: 4 }), (start, switches) => {
      const user = new SwitchingUser(start);
      const marksOf = ({ hosts, cluster, components, endpoints }: Topology): string[] => [
        ...hosts.map(({ name }) => name),
        cluster.kubernetesVersion,
        String(cluster.apiServerPort),
        ...components.flatMap((each) => (each['maxConnections'] === 7777 ? '7777' : [])),
        ...endpoints.flatMap((each) => (each['virtualRouterId'] === 77 ? '77' : [])),
      ];
      for (const each of switches) {
        const before = marksOf(user.design);
        const said = user.choose(...each).join(' ');
        for (const lost of before.filter((mark) => !marksOf(user.design).includes(mark))) {
          expect(said.split(/[\s,()]+/)).toContain(lost);
          reached(start);
        }
      }
    }),
  );
});
