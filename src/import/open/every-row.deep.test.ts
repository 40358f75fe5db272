import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { devicesIn } from '../../design/model/load-balancing/devices.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { importFiles, summarizeImport } from '../../testing/imports/imported.ts';
import {
  hostsAsLines,
  designFromPastedHosts,
  applyHostRows,
  pasteHostList,
} from '../../testing/edits/pasted-rows.ts';
import { hostListAsNewDesign } from './list-as-drawing.ts';
import { candidatesOf, readAnyFile } from './read-any-file.ts';

/** Reads a host list the way `edit --start` does. */
async function importHostList(text: string) {
  const read = await readAnyFile(new TextEncoder().encode(text), 'list.txt');
  if (!read.ok) throw new Error(renderMessage(read.message, 'en'));
  return summarizeImport(hostListAsNewDesign((await candidatesOf(read, 'list.txt'))[0]!));
}

const sketch = applyHostRows(blankTopology(), 'name,role\nmaster-1,master\nmaster-2,master');

/**
 * The three designs from a list: opened as a file, pasted into a blank design, and pasted over
 * `sketch`.
 */
async function openAndPaste(text: string): Promise<Topology[]> {
  return [
    (await importHostList(text)).topology,
    ...[blankTopology(), sketch].map((each) => designFromPastedHosts(text, each)),
  ];
}

const two = ['cp-1 10.0.0.1 M Leeds', 'cp-2 10.0.0.2 M York'];
const onHyperV = ['cp-1 10.0.0.1 M hyperv-a', 'cp-2 10.0.0.2 M hyperv-b'];

it.each([
  ['Hostname,IP,Role\nLeeds,,\ncp-1,10.0.0.1,master\nYork,,\ncp-2,10.0.0.2,master', two],
  ['Leeds\ncp-1 10.0.0.1 master\nYork\ncp-2 10.0.0.2 master', two],
  ['Leeds:\n- cp-1 10.0.0.1\nYork:\n- cp-2 10.0.0.2', two],
  ['Role,Hostname,IP,Site\nMaster,"cp-1\ncp-2","10.0.0.1\n10.0.0.2","Leeds\nYork"', two],
  ['Role,Hostname,IP,Site\nMaster,"cp-1, cp-2","10.0.0.1, 10.0.0.2","Leeds, York"', two],
  [
    'Servername;IP-Adresse;Funktion;Site\ncp-1;10.0.0.1;Master;Leeds\ncp-2;10.0.0.2;Master;York',
    two,
  ],
  ['Rechner;Adresse;Funktion;Site\ncp-1;10.0.0.1;Master;Leeds\ncp-2;10.0.0.2;Master;York', two],
  ['# hyperv-a\n10.0.0.1 cp-1\n# hyperv-b\n10.0.0.2 cp-2', onHyperV],
  ['# Our hosts\n10.0.0.1 cp-1 # hyperv-a\n10.0.0.2 cp-2 # hyperv-b', onHyperV],
  ['127.0.0.1 localhost\n# hyperv-a\n10.0.0.1 cp-1\n# hyperv-b\n10.0.0.2 cp-2', onHyperV],
  ['||Host||IP||Role||Site||\n|cp-1|10.0.0.1|master|Leeds|\n|cp-2|10.0.0.2|master|York|', two],
  [
    '┌──┬──┬──┐\n│ name │ type │ site │\n╞══╪══╪══╡\n│ cp-1 │ lxc │ Hull │\n└──┴──┴──┘',
    ['cp-1 M Hull'],
  ],
  ['Name,Master,Worker\na1,x,\na2,,x', ['a1 M', 'a2 worker']],
  [
    'Our shop\n- Masters\n  - a1 (10.0.0.1)\n- Workers\n  - a2 (10.0.0.2)\n- VIP: 10.0.0.9',
    ['a1 10.0.0.1 M', 'a2 10.0.0.2 worker'],
  ],
  ['Name,IP,RAM\ncp-1,10.0.0.1 fe80::1 10.244.0.0,8\n,,8', ['cp-1 10.0.0.1 M']],
  ['masters: ash, elm\nworkers: oak', ['ash M', 'elm M', 'oak worker']],
])('reads %j alike in every way', async (text, hosts) => {
  for (const design of await openAndPaste(text)) {
    expect(hostsAsLines(design).map((line) => line.replace('control-plane etcd', 'M'))).toEqual(
      hosts,
    );
    expect(design.checks.leftOut ?? []).toEqual([]);
  }
});

it.each([
  [
    'Homelab\npve1: k3s-server-1, k3s-agent-1\npve2: k3s-server-2, truenas',
    ['k3s-agent-1 worker pve1', 'k3s-server-1 M pve1', 'k3s-server-2 M pve2', 'truenas pve2'],
  ],
  [
    'Leeds (primary)\n  cp-1\n  worker-[01-02]\nYork (DR)\n  cp-2',
    ['cp-1 M Leeds', 'cp-2 M York', 'worker-01 worker Leeds', 'worker-02 worker Leeds'],
  ],
  ['edge-01  10.9.0.5  control-plane,etcd,worker  Leeds', ['edge-01 10.9.0.5 M worker Leeds']],
  ['host,role,location\na1,master,HQ\nb1,MySQL master,HQ', ['a1 M HQ', 'b1 HQ']],
])('reads %j alike in every way, and asks to confirm it', async (text, hosts) => {
  for (const design of await openAndPaste(text)) {
    expect(hostsAsLines(design).map((line) => line.replace('control-plane etcd', 'M'))).toEqual(
      hosts,
    );
    expect(design.checks.leftOut).toBeDefined();
  }
});

const masters = 'name,role,ip,site\ncp-1,master,10.0.0.1/24,Leeds\ncp-2,master,10.0.0.2/24,York\n';

it.each([
  ['f5-a,F5,10.0.9.1,Leeds\nf5-b,F5,10.0.9.2,Hull', ''],
  ['f5-a,F5,10.0.0.9,Leeds\nf5-b,F5,10.0.0.9,Hull', '10.0.0.9'],
  ['api,VIP,10.0.0.9,\nf5-a,F5,10.0.0.7,Leeds\nf5-b,F5,10.0.0.8,Hull', '10.0.0.9'],
])('makes one load balancer of %j, and takes the subnet', async (rows, address) => {
  const added = applyHostRows(applyHostRows(blankTopology(), masters), masters + rows);
  for (const design of [...(await openAndPaste(masters + rows)), added]) {
    const zoneOf = (zone?: string) => design.failureDomains.find(({ id }) => id === zone)?.name;
    expect(design.endpoints).toMatchObject([{ kind: 'external-lb', address }]);
    expect(
      [...devicesIn(design).values()].map((each) => `${each.name} ${zoneOf(each.failureDomain)}`),
    ).toEqual(['f5-a Leeds', 'f5-b Hull']);
    expect(design.links.filter(({ from }) => from === design.endpoints[0]?.id)).toHaveLength(2);
    expect(design.network.hostSubnets).toMatchObject([{ cidr: '10.0.0.0/24' }]);
    expect(design.checks.leftOut ?? []).toEqual([]);
  }
});

it.each([
  ['api,VIP,10.0.0.9', '10.0.0.9', 1],
  ['API VIP: 10.0.0.9', '10.0.0.9', 1],
  ['ingress,VIP,10.0.0.9', '10.0.0.7', 0],
])('reads a single F5 without a location next to %j', async (row, address, devices) => {
  const list = `name,role,ip\ncp-1,master,10.0.0.1\nf5-a,F5,10.0.0.7\n${row}`;
  for (const design of await openAndPaste(list)) {
    expect(design.endpoints[0]).toMatchObject({ kind: 'external-lb', address });
    expect(devicesIn(design).size).toBe(devices);
  }
});

it('does not take the VIP of the ingress for that of the API', async () => {
  const rows = 'lb-1,lb,10.0.0.5,Leeds\ningress-vip,VIP,10.0.0.9,\napi-vip,VIP,10.0.0.10,';
  for (const { endpoints } of await openAndPaste(masters + rows))
    expect(endpoints[0]).toMatchObject({ address: '10.0.0.10' });
});

it('asks which of two columns has the locations', async () => {
  const read = await importHostList(
    'name,role,Zone,Site\nm1,master,LAN,Leeds\nm2,master,DMZ,Leeds\nm3,master,DMZ,York',
  );
  expect(read.topology.failureDomains).toEqual([]);
  expect(read.topology.checks.leftOut?.map(({ about }) => about)).toEqual(['Zone', 'Site']);
});

it('names comments of a hosts file that divide the masters', async () => {
  const { leftOut } = await importFiles({
    hosts: '# Old mill\n10.0.0.1 cp-1\n# York\n10.0.0.2 cp-2',
  });
  expect(leftOut).toEqual(['guessed-line 2', 'guessed-line 4']);
});

it.each([
  ['“cp-1, master, Paris”', 'Paris: 2 masters, 60 workers\nLyon: 1 master\netcd is stacked'],
  ['2000 rows', masters + 'w1,worker,10.0.0.3,York\n'.repeat(2_100)],
  ['40 non-empty columns', masters.replaceAll('\n', `${',x'.repeat(44)}\n`)],
  ['terraform show -json', 'variable "zones" {\n  default = ["a", "b"]\n}\n'],
])('refuses with the reason: %s', async (reason, text) => {
  await expect(importHostList(text)).rejects.toThrow(reason);
});

it('gives each row an element or an entry of “Not confirmed”', async () => {
  const shapes = [
    'N,worker,A,York',
    'N,,A,',
    'N,bastion,,',
    'N,gizmo,,',
    'N,gizmo,A,',
    'N,F5,A,York',
    'N,switch,,',
    'N,,,',
    'N,VIP,A,',
    '"N\nNx",worker,A,',
    '"N, Nx",worker,,York',
    'N,dns,,',
  ];
  const reached = countCases(20);
  await fc.assert(
    fc.property(
      fc.array(fc.constantFrom(...shapes), { minLength: 1, maxLength: 4 }),
      async (chosen) => {
        const keys = chosen.map((_, at) => [`qq${'abcd'[at]}`, `10.0.0.${at + 50}`] as const);
        const text =
          masters +
          keys
            .map(([name, address], at) => chosen[at]?.replaceAll('N', name).replace('A', address))
            .join('\n');
        for (const design of [
          (await importHostList(text)).topology,
          pasteHostList(blankTopology(), text),
        ]) {
          const stored = JSON.stringify(design);
          expect(keys.filter((row) => !row.some((key) => stored.includes(`"${key}"`)))).toEqual([]);
          reached(text);
        }
      },
    ),
    { numRuns: 60 },
  );
});
