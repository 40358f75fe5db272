import { expect, test } from 'vitest';
import { now } from '../../store/comparison.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { resolveComparison } from './use-compared.ts';

test('a moved host is listed before a new address of an earlier host', () => {
  const mine = topology().zones(3).stacked(3).build();
  const theirs = runCommands(
    mine,
    {
      type: 'update-element',
      collection: 'hosts',
      id: 'host-m1',
      patch: { addresses: ['10.0.0.77'] },
    },
    { type: 'move-host', host: 'host-m3', failureDomain: 'zone-b' },
  );
  const { changes } = resolveComparison({ before: now, after: { ...now, topology: theirs } }, mine);
  expect(changes.map(({ key }) => key)).toEqual(['place host-m3', 'property host-m1 addresses']);
});
