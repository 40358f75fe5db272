import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { valuesToFill } from '../../bundle/draft/values-to-fill.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import type { Command } from '../commands/command.ts';
import { planConfirmValue } from '../commands/document/confirm-value.ts';
import { indexTopology } from '../graph/topology-index.ts';
import type { Topology } from '../model/topology.ts';
import { holdersWithOpenInterface } from '../site/found-interface.ts';
import { readDocument } from './read-document.ts';
import { rewriteDocument } from './rewrite-document.ts';
import { writeDocument } from './write-document.ts';

const pair = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
const kubeVip = () => topology().stacked(3).kubeVip('10.0.0.100');

/** The YAML of a design in which only the hosts in `stated` have the key `interface`. */
function handwritten(builder: TopologyBuilder, stated: Record<string, string> = {}): string {
  const design = builder.build();
  const hosts = design.hosts.map((host) => ({ ...host, interface: stated[host.id] }));
  return stringify({ ...design, hosts });
}

function read(text: string): Topology {
  const result = readDocument(text, 'test');
  if (!result.ok) throw new Error(result.message.text.en);
  return result.topology;
}

const openValues = (text: string) =>
  valuesToFill(indexTopology(read(text)), 'configs').filter(({ what }) => what === 'interface');
const toFill = (text: string) => openValues(text).map(({ element }) => element);

const edited = (text: string, ...commands: Command[]): string =>
  rewriteDocument(text, read(text), runCommands(read(text), ...commands));

const enter = (id: string, name: string): Command => ({
  type: 'update-element',
  collection: 'hosts',
  id,
  patch: { interface: name },
});

it.each([
  ['keepalived', handwritten(pair()), ['host-lb1', 'host-lb2']],
  ['kube-vip', handwritten(kubeVip()), ['host-m1', 'host-m2', 'host-m3']],
  ['a stated eth0', handwritten(pair(), { 'host-lb1': 'eth0' }), ['host-lb2']],
  ['stated holders', handwritten(pair(), { 'host-lb1': 'eth0', 'host-lb2': 'ens3' }), []],
  ['KubeKey, which detects it', handwritten(kubeVip().cluster({ installer: 'kubekey' })), []],
  ['no VIP', handwritten(topology().stacked(1)), []],
  ['a saved design', writeDocument(pair().build()), []],
])('lists an omitted interface where a file uses it: %s', (_, text, hosts) => {
  expect(toFill(text)).toEqual(hosts);
  expect(toFill(writeDocument(read(text)))).toEqual(hosts);
});

it('leaves an omitted interface open, and offers no eth0 to confirm', () => {
  const text = handwritten(pair());
  expect(holdersWithOpenInterface(indexTopology(read(text)))).toHaveLength(2);
  expect(planConfirmValue(read(text), openValues(text)[0]!)).toBeUndefined();
});

it.each(['eth0', 'ens3'])('writes only the entered interface %s into the file', (name) => {
  const one = edited(handwritten(pair()), enter('host-lb1', name));
  expect(parse(one)).toEqual(parse(handwritten(pair(), { 'host-lb1': name })));
  expect(toFill(one)).toEqual(['host-lb2']);
  expect(toFill(edited(one, enter('host-lb2', name)))).toEqual([]);
});

it('keeps the interfaces open if an edit adds a host', () => {
  const text = edited(handwritten(pair()), { type: 'add-host', addresses: ['10.0.0.77'] });
  expect(holdersWithOpenInterface(indexTopology(read(text)))).toHaveLength(2);
  expect(text.match(/interface: /g)).toHaveLength(1);
});

it('asks for the interfaces if an edit adds a VIP', () => {
  const { endpoints } = kubeVip().build();
  const source = handwritten(topology().stacked(3));
  const text = rewriteDocument(source, read(source), { ...read(source), endpoints });
  expect(text).not.toContain('eth0');
  expect(toFill(text)).toHaveLength(3);
});
