import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { commandLine } from './command-line.ts';

const { folder, quorate, json } = commandLine();

const asked = ['design', '--zones', '3', '--survive', 'zone,host', '--max-hosts', '9'];

/** The recommended design in the JSON output. */
async function recommended(...options: readonly string[]): Promise<unknown> {
  const { designs } = await json(['design', ...options]);
  return (designs as unknown[])[0];
}

it('answers a demand with designs, and writes the recommended one', async () => {
  const { status, out, err } = await quorate([...asked, '-o', 'prod.topology.json']);
  expect(status).toBe(0);
  expect(out).toMatch(/^Three hosts are enough\n/);
  expect(out).toMatch(
    / Survives the loss of any one host or zone\n {2}Needs one VLAN .*\n {2}About 2 minutes of downtime a year\n/,
  );
  expect(out).toContain('  zone-a: master-1\n');
  expect(err).toBe('Wrote prod.topology.json\n');
  const analysis = await json(['analyze', 'prod.topology.json']);
  expect(analysis).toMatchObject({ available: true, tolerates: { host: 1, zone: 1 } });
  const checked = await quorate(['check', 'prod.topology.json', '--fail-on', 'warning']);
  expect(checked.status).toBe(0);
});

it('writes all designs, and prints them as JSON', async () => {
  const answer = await json([...asked, '--all', '-o', 'all.topology.json']);
  expect(answer).toMatchObject({
    possible: true,
    answer: 'Three hosts are enough',
    reason: null,
    designs: [
      { recommended: true, hosts: 3, masters: 3, survives: { hosts: 1, zones: 1 } },
      { recommended: false, hosts: 3 },
      { hosts: 5, loadBalancerHosts: 2 },
      { hosts: 5, masters: 5, survives: { hosts: 2, zones: 1, zoneAndHost: false } },
    ],
  });
  for (const n of [1, 2, 3, 4]) {
    const file = readFileSync(path.join(folder, `all-${n}.topology.json`), 'utf8');
    expect(JSON.parse(file)).toMatchObject({ metadata: { name: `all-${n}` } });
  }
});

it('prints the design itself on standard output', async () => {
  const { out, err } = await quorate([...asked, '-o', '-']);
  expect(JSON.parse(out)).toMatchObject({ kind: 'Topology' });
  expect(err).toContain('Three hosts are enough');
});

it('says why nothing fits, and writes nothing', async () => {
  const two = ['design', '--zones', '2', '--survive', 'zone'];
  const { status, out } = await quorate([...two, '-o', 'none.topology.json']);
  expect(status).toBe(1);
  expect(out).toMatch(/^Two zones are not enough\n\nWith two zones, one of them always has/);
  expect(out).toContain('  Add a zone with one host\n');
  expect(existsSync(path.join(folder, 'none.topology.json'))).toBe(false);
});

it.each([
  ['zone+host', 5, { hosts: 2, zones: 2, zoneAndHost: true }],
  ['2hosts', 3, { hosts: 2, zones: 1, zoneAndHost: false }],
  ['rack', 3, { hosts: 1, zones: 1, zoneAndHost: false }],
  ['none', 1, { hosts: 0, zones: 0, zoneAndHost: false }],
])('understands --survive %s', async (survive, zones, survives) => {
  const design = await recommended('--zones', String(zones), '--survive', survive);
  expect(design).toMatchObject({ survives });
});

it('knows the room in each zone', async () => {
  const design = await recommended('--zones', 'fra:4,muc:4,ber:1', '--survive', 'zone,2hosts');
  expect(design).toMatchObject({
    zones: [{ zone: 'fra' }, { zone: 'muc' }, { zone: 'ber', hosts: ['master-3'] }],
  });
});

it('uses hosts that exist, and says which are not needed', async () => {
  const list = [
    'name,address,zone',
    'ber-01,10.4.0.11,berlin',
    'ber-02,10.4.0.12,berlin',
    'pot-01,10.4.1.11,potsdam',
    'lej-01,10.4.2.11,leipzig',
  ].join('\n');
  const { status, out } = await quorate(['design', '--hosts', '-', '-o', 'own.json'], list);
  expect(status).toBe(0);
  expect(out).toContain('  Masters: ber-01, pot-01, lej-01\n');
  expect(out).toContain('  Not needed: ber-02\n');
  const design = readFileSync(path.join(folder, 'own.json'), 'utf8');
  expect(JSON.parse(design)).toMatchObject({
    hosts: [{ addresses: ['10.4.0.11'] }, { name: 'pot-01' }, { name: 'lej-01' }],
  });
});

it.each([
  [['--survive', 'everything'], '--survive everything: use a value such as “host”, “2hosts'],
  [['--survive', 'zone,rack'], 'choose either zone or rack'],
  [['--survive', '0hosts'], '--survive 0hosts'],
  [['--zones', '0'], 'use 1 to 7 zones'],
  [['--zones', '99999999999'], 'use 1 to 7 zones'],
  [['--zones', 'a,a'], 'a is listed twice'],
  [['--zones', 'a,,b'], 'use a number, or zone names'],
  [['--max-hosts', '-1'], '--max-hosts'],
  [['--max-hosts', '2.5'], 'use a number from 1 to 15'],
  [['--max-minutes', 'ten'], 'use a number from 0'],
  [['--environment', 'moon'], 'choose on-premises, aws'],
  [['--all'], 'Specify their base name with -o'],
])('refuses %j', async (options, message) => {
  const { status, out, err } = await quorate(['design', ...options]);
  expect([status, out]).toEqual([2, '']);
  expect(err).toContain(message);
});
