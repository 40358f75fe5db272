import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { changeDesign } from './change-design.ts';
import { messageRenderer } from './voice.ts';

const setProperties = (design: Topology, values: Record<string, unknown>): Topology =>
  changeDesign(design, { set: values }, messageRenderer('en'));

it('sets, replaces and removes the note of a host, a zone or the design', () => {
  const plain = topology().zones(1).stacked(1).build();
  const noted = setProperties(plain, {
    'master-1.note': 'A',
    'zone-a.note': 'B',
    'design.note': 'C',
  });
  expect(setProperties(noted, { 'master-1.note': 'D', 'zone-a.note': '' }).notes).toEqual([
    { id: 'note-1', text: 'D', on: 'host-m1' },
    { id: 'note-3', text: 'C' },
  ]);
  expect(() => setProperties(plain, { 'nothing.note': 'A' })).toThrow('use NAME.note');
});

it('takes flags as a program does', () => {
  const given = { 'cluster.apiServerOptions': '--v=4 --runtime-config=a=true,b=false,--profiling' };
  expect(setProperties(topology().stacked(1).build(), given).cluster.apiServerOptions).toEqual([
    { name: 'v', value: '4' },
    { name: 'runtime-config', value: 'a=true,b=false' },
    { name: 'profiling', value: 'true' },
  ]);
});

it.each([
  ['master-1.addresses', 'ADDRESS'],
  ['master-1.interface', 'NAME'],
  ['cluster.endpoint', 'NAME'],
])('rejects %s=%s, which was pasted from a suggestion', (path, word) => {
  const design = topology().stacked(1).build();
  expect(() => setProperties(design, { [path]: word })).toThrow(`replace ${word} with the real`);
});
