import { describe, expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology, domainChain } from '../../graph/topology-index.ts';
import { applyCommand } from '../apply.ts';
import { EditRefusal } from '../definition.ts';
import { ensureHostLocation, type NamedLocation } from './locate.ts';
import type { RequestEditor } from './request.ts';

/** Gives hosts of a design with three zones a location, and returns where all masters are. */
function locateMasters(...wanted: readonly (readonly [number, NamedLocation])[]): string[] {
  const before = indexTopology(topology().zones(3).stacked(3).build());
  let index = before;
  const editor: RequestEditor = {
    get index() {
      return index;
    },
    run(command) {
      const result = applyCommand(index.topology, command);
      if (!result.ok) throw new EditRefusal(result.reason);
      index = indexTopology(result.topology);
    },
  };
  for (const [at, named] of wanted) {
    const { id, failureDomain } = index.topology.hosts[at]!;
    const place = ensureHostLocation(editor, named, failureDomain, before) ?? null;
    editor.run({ type: 'move-host', host: id, failureDomain: place });
  }
  return index.topology.hosts.map(({ failureDomain }) =>
    domainChain(index, failureDomain)
      .map(({ name }) => name)
      .toReversed()
      .join('/'),
  );
}

describe('a named location', () => {
  it('keeps what the names do not contradict', () => {
    expect(
      locateMasters(
        [0, { hypervisor: 'esx1' }],
        [0, { rack: 'r1' }],
        [0, { zone: 'zone-a' }],
        [0, { region: 'eu' }],
        [1, { region: 'eu' }],
      ),
    ).toEqual(['eu/zone-a/r1/esx1', 'eu/zone-b', 'zone-c']);
  });

  it('moves only the host to another zone', () => {
    expect(
      locateMasters(
        [0, { rack: 'r1' }],
        [1, { zone: 'zone-a', rack: 'r1' }],
        [0, { zone: 'zone-c' }],
      ),
    ).toEqual(['zone-c', 'zone-a/r1', 'zone-c']);
  });

  it.each([{ rack: 'r1' }, { zone: 'zone-b', rack: 'r1' }])(
    'is refused if %j would take a host out of its zone',
    (named) => {
      expect(() => locateMasters([0, { rack: 'r1' }], [1, named])).toThrow(
        'r1 is already in zone-a, so it cannot also be in zone-b',
      );
    },
  );
});
