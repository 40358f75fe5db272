import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { topology } from '../testing/topology-builder.ts';
import type { Topology } from '../design/model/topology.ts';
import { runCommandLine } from './run.ts';

async function runQuorate(design: Topology, ...args: readonly string[]) {
  let out = '';
  const status = await runCommandLine([...args, '-'], {
    readStandardInput: async () => new TextEncoder().encode(JSON.stringify(design)),
    print: (text) => {
      out += text;
    },
    log: () => undefined,
  });
  return { status, out };
}

const runForJson = async (design: Topology, ...args: readonly string[]): Promise<unknown> =>
  JSON.parse((await runQuorate(design, ...args, '--format', 'json')).out);

const known = topology()
  .zones(3)
  .stacked(3)
  .loadBalancers(2)
  .vip('10.0.0.100')
  .oneSegment()
  .build();
/** The second load balancer may be in another subnet. */
const unsure: Topology = {
  ...known,
  network: { ...known.network, hostSubnets: [] },
  hosts: known.hosts.map((host) =>
    host.id === 'host-lb2' ? { ...host, addresses: ['10.0.4.5'] } : host,
  ),
};
const lost = ['simulate', '--fail', 'host:lb-1'];
const facts = [{ fact: 'subnet', element: 'vip' }];

it('answers for the worse case, and names the better one with its condition', async () => {
  expect(await runForJson(unsure, 'analyze')).toMatchObject({
    available: true,
    tolerates: { host: 0, zone: 0 },
    assumes: {
      facts,
      if: 'zone-a and zone-b share a VLAN',
      available: true,
      tolerates: { host: 1, zone: 1 },
    },
  });
  expect(await runForJson(unsure, ...lost)).toMatchObject({
    api: 'unavailable',
    assumes: { facts, api: 'degraded', reads: 'current', cause: null },
  });
  expect((await runQuorate(unsure, ...lost)).out).toContain(
    'Better outcome if zone-a and zone-b share a VLAN: The API serves',
  );
});

it('compares the worse cases, and names the better one of each design', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-'));
  const file = join(folder, 'known.json');
  await writeFile(file, JSON.stringify(known));
  try {
    const compared = await runForJson(unsure, 'compare', file);
    expect(compared).toMatchObject({
      a: { tolerates: { host: 1 }, assumes: null },
      b: { tolerates: { host: 0 }, assumes: { facts, available: true, tolerates: { host: 1 } } },
    });
    const sentence =
      'Survives the loss of any one host or zone, if zone-a and zone-b share a VLAN.';
    expect((await runQuorate(unsure, 'compare', file)).out).toContain(sentence);
    expect((await runQuorate(unsure, 'compare', file, '--format', 'markdown')).out).toContain(
      sentence,
    );
  } finally {
    await rm(folder, { recursive: true });
  }
});

it('assumes nothing for a design without open questions', async () => {
  expect(await runForJson(known, 'analyze')).toMatchObject({ assumes: null });
  expect(await runForJson(known, ...lost)).toMatchObject({ api: 'degraded', assumes: null });
});

it('fails on unknown facts only if asked to', async () => {
  expect((await runQuorate(unsure, 'check')).status).toBe(0);
  expect((await runQuorate(unsure, 'check', '--fail-on', 'unknown')).status).toBe(1);
  // `known` fails too, because its API name and backup target are still example values.
  expect((await runQuorate(known, 'check', '--fail-on', 'unknown')).status).toBe(1);
  const real = JSON.parse(
    JSON.stringify(known).replaceAll('example.internal', 'bank.example'),
  ) as Topology;
  expect((await runQuorate(real, 'check', '--fail-on', 'unknown')).status).toBe(0);
});
