import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Host } from '../../design/model/topology.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { whatIfTable } from '../../report/what-if-table.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { inEnglish, stackedInThreeZones } from '../../testing/verdict/tell-scenario.ts';
import { explainScenario } from '../analysis/scenario/explain-scenario.ts';
import { headlineDetails } from '../analysis/scenario/tell-failure.ts';
import { failureTimelineOf } from '../analysis/scenario/timeline.ts';
import type { Scenario } from '../analysis/verdict.ts';
import { summariseFailure } from './say-failure.ts';

function hostOf(service: string, failureDomain: string): Host {
  const id = `${service.toLowerCase()}-1`;
  return { id, name: id, addresses: [], interface: 'eth0', failureDomain, services: [service] };
}

const served = (): TopologyBuilder =>
  stackedInThreeZones().with(({ hosts, network }) => {
    hosts.push(hostOf('Bastion', 'zone-a'), hostOf('Harbor', 'zone-a'), hostOf('DNS', 'zone-b'));
    network.services = [{ name: 'NTP' }];
  });

const behindName = (): TopologyBuilder =>
  topology()
    .zones(3)
    .stacked(3)
    .cloudLoadBalancer('other', { zones: ['zone-a', 'zone-b', 'zone-c'] })
    .with(({ hosts }) => hosts.push(hostOf('DNS', 'zone-b')));

function tell(design: TopologyBuilder, scenario: Scenario) {
  const index = indexTopology(design.build());
  const report = explainScenario(index, scenario);
  const said = summariseFailure(index, { scenario, report })!;
  return {
    colour: said.colour,
    result: inEnglish(said.result),
    details: inEnglish(headlineDetails(said)),
    timelines: report.sides.map((side) =>
      failureTimelineOf(index, scenario, side)
        .map(({ what }) => inEnglish(what))
        .join('\n'),
    ),
  };
}

it('names the services of a lost zone, and qualifies where pods start', () => {
  const { result, details, timelines } = tell(served(), { failed: ['zone-a'] });
  expect(result).toMatch(/^The API stays up/);
  expect(details).toContain('zone-a is lost. Bastion and Harbor are down too.');
  expect(timelines[0]).toContain('Bastion went down with bastion-1. Administrators need');
  expect(timelines[0]).toContain('are rescheduled. Pods that use images from Harbor start only');
});

it('answers about the service if only its host fails, or the service itself', () => {
  expect(tell(served(), { failed: ['harbor-1'] })).toMatchObject({
    result: 'Harbor is down, but the API stays up',
    details:
      'harbor-1 is lost. Pods that use its images can start only on nodes that have already pulled them.',
  });
  expect(tell(served(), { failed: ['service:ntp'] })).toMatchObject({
    result: 'NTP is down, but the API stays up',
    details: 'The hosts’ clocks slowly drift apart.',
  });
});

it('lists on each side of a cut what it cannot reach', () => {
  const [a, b] = tell(served(), { failed: [], cuts: [['zone-a', 'zone-b']] }).timelines;
  expect(a).toContain('DNS on dns-1 cannot be reached from here.');
  expect(a).not.toContain('Harbor');
  expect(b).toContain('Harbor on harbor-1 cannot be reached from here.');
});

it('says that a cut-off worker becomes NotReady, unless it has failed', () => {
  const cutOff = (...failed: string[]) =>
    tell(stackedInThreeZones(), { failed, cuts: [['zone-c']] }).timelines[0];
  expect(cutOff()).toContain('NotReady');
  expect(cutOff('host-w1')).toContain('NotReady');
  expect(cutOff('host-w3')).not.toContain('NotReady');
});

it('reports lost DNS in the headline only if clients need it for the API', () => {
  const lost = tell(behindName(), { failed: ['zone-b'] });
  expect(lost).toMatchObject({
    colour: 'amber',
    result: 'The API is up, but clients cannot resolve its name',
  });
  expect(lost.timelines[0]).not.toContain('All requests succeed');
  expect(tell(served(), { failed: ['dns-1'] }).result).toBe('DNS is down, but the API stays up');
  const waived = behindName().with(({ checks }) =>
    checks.waivers.push({
      rule: 'network/endpoint-dns-internal',
      severity: 'off',
      reason: 'Cached',
    }),
  );
  expect(tell(waived, { failed: ['dns-1'] }).colour).toBe('green');
});

it('has the lost services in the failure table, for zones, hosts and links', () => {
  const table = printMarkdown(whatIfTable(indexTopology(served().build())), 'en');
  expect(table).toMatch(/^\| zone-a .*\| Bastion, Harbor \|$/m);
  expect(table).toMatch(/^\| harbor-1 \| No interruption .*\| Harbor \|$/m);
  expect(table).toMatch(/^\| Link zone-a – zone-b .*From zone-b: Bastion, Harbor/m);
});
