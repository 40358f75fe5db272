import { expect, it } from 'vitest';
import { twoRoomsWith } from '../../../testing/designs/remote-dependencies.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { renderMessage } from '../../model/message.ts';
import { DesignDraft } from '../draft.ts';
import { describeKeptAfterMove, relocateHost } from './relocate.ts';

it.each([
  ['local disks in a zone without an array', { one: ['a', 'master-1', 'master-3'] }, undefined],
  ['the array of its new zone', { one: ['a', 'master-1'], two: ['b', 'master-2'] }, 'two'],
  ['local disks if that zone uses a remote array', { one: ['a', 'master-1', 'lb-2'] }, undefined],
  ['local disks if only its old zone uses the array', { one: [undefined, 'master-1'] }, undefined],
  ['its array if that may be in either zone', { one: [undefined, 'master-1', 'lb-2'] }, 'one'],
  ['its array if that is in the new zone', { one: ['b', 'master-1'] }, 'one'],
] as const)('a host that Quorate moves has %s', (_, arrays, storage) => {
  const draft = new DesignDraft(indexTopology(twoRoomsWith({ arrays })));
  relocateHost(draft, 'host-m1', 'b');
  const host = draft.index.hosts.get('host-m1');
  expect([host?.failureDomain, host?.storage]).toEqual(['b', storage]);
});

it('keeps the array of a host that the user moves, and says so if it is in another zone', () => {
  const before = twoRoomsWith({ arrays: { san: ['a', 'master-1', 'master-2'] } });
  const noticeAfter = (host: string, failureDomain: string) => {
    const after = runCommands(before, { type: 'move-host', host, failureDomain });
    const notice = describeKeptAfterMove(before, after);
    return notice && renderMessage(notice, 'en');
  };
  expect(noticeAfter('host-m1', 'office')).toMatch(/^master-1 still has its disks on san,/);
  expect(noticeAfter('host-m2', 'a')).toBeUndefined();
});
