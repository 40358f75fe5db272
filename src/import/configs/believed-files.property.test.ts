import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { importedDesign } from '../../testing/imports/host-files.ts';
import { judge } from '../../verdict/judge/judge.ts';
import type { GivenConfig } from './facts.ts';

interface Master {
  readonly name: string;
  readonly address: string;
  readonly device: object;
}

const vip = '10.20.3.250';
const endpoint = `https://${vip}:6443`;

const formats = {
  talhelper: (masters: readonly Master[]): GivenConfig[] => {
    const nodes = masters.map(({ name, address, device }) => ({
      hostname: name,
      controlPlane: true,
      ipAddress: address,
      networkInterfaces: [device],
    }));
    return [{ file: 'talconfig.yaml', text: stringify({ endpoint, nodes }) }];
  },
  talos: (masters: readonly Master[]): GivenConfig[] =>
    masters.map(({ name, device }) => ({
      file: `${name}.yaml`,
      text: stringify({
        machine: { type: 'controlplane', network: { hostname: name, interfaces: [device] } },
        cluster: { controlPlane: { endpoint } },
      }),
    })),
};

it('gives a VIP only to the masters whose config has it, in the subnet that they state', () =>
  fc.assert(
    fc.property(
      fc.constantFrom(...Object.values(formats)),
      fc.subarray([1, 2, 3], { minLength: 1 }),
      fc.constantFrom(16, 20, 22),
      async (filesOf, holders, prefix) => {
        const masters = [1, 2, 3].map((n) => ({
          name: `cp-${n}`,
          address: `10.20.0.1${n}`,
          device: {
            interface: 'eth0',
            addresses: [`10.20.0.1${n}/${prefix}`],
            ...(holders.includes(n) && { vip: { ip: vip } }),
          },
        }));
        const design = (await importedDesign(filesOf(masters)))!;
        const index = indexTopology(design);
        const members = design.endpoints.flatMap((each) =>
          each.kind === 'kube-vip' ? each.members : [],
        );
        expect(members.map((id) => index.components.get(id)?.name)).toEqual(
          holders.map((n) => `cp-${n}`),
        );
        expect(design.network.hostSubnets.map(({ cidr }) => cidr)).toEqual([`10.20.0.0/${prefix}`]);
        expect(judge(index).likely).toBe(holders.length > 1 ? 'survives' : 'fails');
      },
    ),
    { numRuns: 20 },
  ));
