import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { zoneLinksOf } from '../../../design/graph/zone-links.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { topology, type TopologyBuilder } from '../../../testing/topology-builder.ts';
import { inEnglish, scenarioTexts } from '../../../testing/verdict/tell-scenario.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { summariseFailure } from '../../statement/say-failure.ts';
import { cutOf, linksToCut } from './cut-links.ts';
import { explainScenario } from './explain-scenario.ts';
import { failureHeadlineOf } from './tell-failure.ts';
import { failureTimelineOf } from './timeline.ts';

const sites = ['zone-a', 'zone-a', 'zone-b', 'zone-b'];

/** Two masters, two members and a load balancer in each of zone-a and zone-b, and a member in zone-c. */
const separateHosts = (): TopologyBuilder =>
  topology()
    .zones(3)
    .controlPlanes(4, { in: sites })
    .externalEtcd(5, { in: [...sites, 'zone-c'] })
    .loadBalancers(2)
    .vip('10.0.0.100');

function onMasters(uses: 'all' | 'own'): Topology {
  const design = separateHosts().build();
  const components = design.components.map((each) =>
    /^e[1-4]$/.test(each.id) ? { ...each, host: each.host.replace('-e', '-m') } : each,
  );
  const links = design.links.map((each) =>
    uses === 'own' && each.kind === 'stores-in'
      ? { ...each, to: each.from.replace('m', 'e') }
      : each,
  );
  const hosts = design.hosts.filter(({ id }) => components.some(({ host }) => host === id));
  return { ...design, hosts, components, links };
}

function answerTo(design: Topology, ...cut: string[]) {
  const [index, scenario] = [indexTopology(design), { failed: [], cuts: [cut] }];
  const told = failureHeadlineOf(index, { scenario, report: explainScenario(index, scenario) });
  return Object.fromEntries(
    Object.entries(told ?? {}).map(([key, text]) => [key, text && inEnglish(text)]),
  );
}

describe('a cut link between two sites with a witness', () => {
  it('stops the API at the end without the etcd leader', () => {
    expect(answerTo(onMasters('all'), 'zone-a', 'zone-b')).toEqual({
      result: 'The API goes down in zone-b',
      what: 'The link between zone-a and zone-b is cut.',
      effect: 'Elsewhere, requests hang for up to 40 s.',
      note: 'This is the worst case, with the etcd leader in zone-a. If the etcd leader is in zone-b, the API goes down in zone-a. If the etcd leader is in zone-c, the API stays up at both ends. Hosts at both ends of the link hold the VIP, so clients in zone-c may connect to the wrong one. Quorate assumes that no traffic is rerouted through zone-c.',
      caption:
        'This is the worst case, with the etcd leader in zone-a. Quorate assumes that no traffic is rerouted through zone-c.',
      advice:
        'Fewer requests would fail if each master used only its own etcd member. If you replaced the VIP with a health-checked DNS name, clients in zone-c could still reach the API. To prevent this, add a second link on a separate route, or reroute traffic through zone-c.',
      sentence: 'The link between zone-a and zone-b is cut',
    });
    expect(answerTo(onMasters('all'), 'zone-b', 'zone-a')['result']).toBe(
      'The API goes down in zone-a',
    );
  });

  it('puts the leader in the witness for its links, where it costs a site its masters', () => {
    const [, ...ofWitness] = linksToCut(indexTopology(onMasters('own')));
    expect(ofWitness.map(([leader]) => leader)).toEqual(['zone-c', 'zone-c']);
  });

  it('says on the timeline what happens to the workers, and that a third site may keep the API', () => {
    const design = runCommands(onMasters('own'), {
      type: 'add-component',
      kind: 'worker',
      target: { failureDomain: 'zone-b' },
    });
    const [index, scenario] = [indexTopology(design), cutOf(['zone-a', 'zone-b'])];
    const [, inB, inC] = explainScenario(index, scenario).sides.map((side) =>
      failureTimelineOf(index, scenario, side).map(({ what }) => inEnglish(what)),
    );
    expect(inB).toContain(
      'The workers here become NotReady. Kubernetes can evict their pods 300 s later',
    );
    expect(inC?.[0]).toMatch(/^The API could go down: two hosts hold/);
  });

  it('says what the likely answer to an open question would change', () => {
    const drawn = onMasters('own');
    const checks = { ...drawn.checks, unknown: [{ fact: 'load-balancers' as const }] };
    const index = indexTopology({ ...drawn, endpoints: [], checks });
    const scenario = cutOf(['zone-b', 'zone-a']);
    const told = summariseFailure(index, { scenario, report: explainScenario(index, scenario) });
    expect(inEnglish(told!.result)).toBe('The API goes down everywhere');
    for (const text of [told!.note!, told!.caption!])
      expect(inEnglish(text)).toMatch(
        /open question\. If .*, the API goes down in zone-a instead\.$/,
      );
  });

  it('does not count a host outside the subnet of the VIP as a second holder', () => {
    const design = structuredClone(onMasters('own'));
    design.hosts.findLast(({ name }) => name.startsWith('lb'))!.addresses = ['10.7.0.12'];
    design.network.hostSubnets = ['10.0.0.0/24', '10.7.0.0/24'].map((cidr) => ({
      cidr,
      stretched: true,
    }));
    const { result, note } = answerTo(design, 'zone-b', 'zone-a');
    expect(result).toBe('The API goes down everywhere');
    expect(note).toMatch(/^zone-b has working masters, but \S+ cannot take over/);
    expect(note).not.toContain('hold the VIP');
    expect(answerTo(design, 'zone-a', 'zone-b')['result']).toBe('The API goes down in zone-b');
  });

  it('fails requests in both sites if the witness leads, unless masters use their own members', () => {
    expect(answerTo(onMasters('all'), 'zone-c', 'zone-a')['result']).toBe(
      'The API goes down in zone-c, and up to 45% of requests fail in zone-a and zone-b',
    );
    expect(answerTo(onMasters('own'), 'zone-c', 'zone-a')).toMatchObject({
      result: 'The API goes down in zone-c',
      effect: 'Elsewhere, requests hang for up to 20 s.',
      advice:
        'If you replaced the VIP with a health-checked DNS name, clients in zone-c could still reach the API. To prevent this, add a second link on a separate route, or reroute traffic through zone-b.',
    });
  });

  it('does not call a better position of the leader the worst case', () => {
    expect(answerTo(onMasters('all'), 'zone-a', 'zone-c')['note']).toMatch(
      /^This assumes that the etcd leader is in zone-a\. If the etcd leader is in zone-c, .* 45% /,
    );
  });

  it('states the loss where own members are no option', () => {
    expect(answerTo(separateHosts().build(), 'zone-c', 'zone-b')['advice']).toMatch(
      /no fix for this when etcd runs on separate hosts\./,
    );
    const design = onMasters('all');
    const kubespray = {
      ...design,
      cluster: { ...design.cluster, installer: 'kubespray' as const },
    };
    expect(answerTo(kubespray, 'zone-c', 'zone-b')['advice']).toMatch(
      /no fix for this in Kubespray clusters\./,
    );
  });
});

const withUplink = (builder: TopologyBuilder): TopologyBuilder =>
  builder.with(({ failureDomains }) => {
    Object.assign(failureDomains[2]!, { through: 'zone-a', ownLines: undefined });
  });

describe('the links between zones', () => {
  it('are ranked by harm, each with the leader at its worse end', () => {
    expect(linksToCut(indexTopology(onMasters('all'))).slice(1)).toContainEqual([
      'zone-c',
      'zone-b',
    ]);
    expect(linksToCut(indexTopology(onMasters('own')))[0]).toEqual(['zone-a', 'zone-b']);
  });

  it('are only the uplink for a zone that has a single one, and none in a cloud', () => {
    expect(zoneLinksOf(indexTopology(withUplink(separateHosts()).build()))).toEqual([
      ['zone-a', 'zone-b'],
      ['zone-a', 'zone-c'],
    ]);
    const cloud = topology().zones(3).stacked(3).cloudLoadBalancer('aws');
    expect(zoneLinksOf(indexTopology(cloud.build()))).toEqual([]);
  });
});

it('names the sides of a cut and of an isolated zone by site', () => {
  const places = (builder: TopologyBuilder, ...cut: string[]) =>
    scenarioTexts(builder, { cuts: [cut] }).map(({ place }) => place);
  expect(places(separateHosts(), 'zone-a', 'zone-b')).toEqual([
    'From zone-a',
    'From zone-b',
    'From zone-c',
  ]);
  expect(places(withUplink(separateHosts()), 'zone-a', 'zone-b')).toEqual([
    'From zone-a, zone-c',
    'From zone-b',
  ]);
  expect(places(withUplink(separateHosts()), 'zone-a')).toEqual([
    'From zone-a',
    'From zone-c',
    'From zone-b',
  ]);
});
