import { expect, it } from 'vitest';
import { withOnlyPlaceholders } from '../../../../testing/designs/placeholders.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { renderMessage } from '../../../model/message.ts';
import type { Topology } from '../../../model/topology.ts';
import { readDocument } from '../../read-document.ts';
import { shortHashOfDesignText, shortTopologyHash } from '../../topology-hash.ts';
import { writeDocument } from '../../write-document.ts';

const pair = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();

/** The text of `design` in the format `apiVersion`, with the list of v2. */
function withList(design: Topology, examples: string[], apiVersion = 'quorate/v2'): string {
  return writeDocument({
    ...design,
    apiVersion,
    checks: { ...design.checks, examples },
  } as Topology);
}

function migrated(text: string): Topology {
  const result = readDocument(text, 'test');
  if (!result.ok) throw new Error(renderMessage(result.message, 'en'));
  return result.topology;
}

it('gives each entry to the elements that have its value, and marks nothing else', () => {
  const design = pair();
  const [first, second, third] = design.hosts;
  third!.interface = 'ens3';
  const after = migrated(
    withList(design, [
      first!.addresses[0]!,
      '10.0.0.100',
      `interface:${third!.id}:ens3`,
      `name:${third!.name}`,
      `new-host:${first!.name}`,
      `new-host:${second!.name}`,
    ]),
  );
  expect(after.hosts.map(({ placeholders }) => placeholders)).toEqual([
    [first!.name, first!.addresses[0]],
    undefined,
    [third!.name, 'ens3'],
    undefined,
    undefined,
  ]);
  expect(after.endpoints).toMatchObject([{ placeholders: ['10.0.0.100'] }]);
  expect(after.checks).not.toHaveProperty('examples');
});

it('keeps the hash that v2 gave a design with placeholder addresses and interfaces', () => {
  const design = pair();
  const text = withList(design, [design.hosts[0]!.addresses[0]!, 'eth0', '10.0.0.100']);
  const after = migrated(text);
  expect(shortTopologyHash(after)).toBe(shortHashOfDesignText(text));
  expect(shortHashOfDesignText(writeDocument(after))).toBe(shortHashOfDesignText(text));
});

it('gives another hash once one host has confirmed the interface that all have', () => {
  const open = withOnlyPlaceholders(pair(), ['eth0']);
  const hashes = [0, 1].map((at) =>
    shortTopologyHash({ ...open, hosts: open.hosts.with(at, pair().hosts[at]!) }),
  );
  expect(new Set([shortTopologyHash(open), ...hashes]).size).toBe(3);
});

it('keeps an omitted interface real where v2 did, but never on a VIP holder', () => {
  const design = pair();
  const hosts = design.hosts.map((host) => ({
    ...host,
    interface: host.id === 'host-lb1' ? 'eth0' : undefined,
  }));
  const after = migrated(JSON.stringify({ ...design, apiVersion: 'quorate/v2', hosts }));
  expect(after.hosts.flatMap(({ id, placeholders }) => (placeholders ? id : []))).toEqual([
    'host-lb2',
  ]);
});

it('rejects a v3 file with the old list, and says how to convert it', () => {
  expect(() => migrated(withList(pair(), ['eth0'], 'quorate/v3'))).toThrow(
    /checks\.examples.*Either set apiVersion back to quorate\/v2/,
  );
});
