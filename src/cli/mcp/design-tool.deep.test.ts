import { expect, it } from 'vitest';
import { messageRenderer } from '../edit/voice.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { designTool } from './design-tool.ts';
import type { ToolContext } from './tool.ts';

workInEmptyFolder();

/** Prepares calls of the `design` tool for one file, with a fresh connection context. */
function designToolFor(file: string) {
  const context: ToolContext = {
    environment: { readStandardInput: async () => new Uint8Array(), print() {}, log() {} },
    voice: messageRenderer('en'),
    written: new Map(),
  };
  return async (changes: object): Promise<string> =>
    (await designTool.run({ file, ...changes }, context)).join('\n');
}

const harmless = { set: { 'cluster.sshUser': 'ops' } };

it('repeats errors, and only names the warnings that the agent has read', async () => {
  const design = designToolFor('a.json');
  const first = await design({ from: 'stacked', set: { 'etcd-cluster.backupTarget': '' } });
  expect(first).toMatch(/^Error: [^]*^Warning: /m);
  const second = await design(harmless);
  expect(second.match(/^(?:Error|Warning): .*/gm)).toEqual(first.match(/^Error: .*/gm));
  expect(second).toMatch(/^Unchanged warnings.*etcd\/no-backup/m);
});

it('explains a warning that is new or has changed', async () => {
  const design = designToolFor('b.json');
  await design({ from: 'stacked-3-zones' });
  expect(await design({ set: { 'etcd-cluster.backupTarget': '' } })).toMatch(/^Warning: /m);
  expect(await design(harmless)).not.toMatch(/^Warning: |No errors or warnings/m);
  expect(await design({ set: { 'etcd-cluster.name': 'store' } })).toMatch(/^Warning: .*store/m);
});

it('explains all warnings after an edit of the user, and on a new connection', async () => {
  const design = designToolFor('c.json');
  await design({ from: 'stacked-3-zones' });
  await runCli('edit c.json --set etcd-cluster.backupTarget=');
  expect(await design(harmless)).toMatch(/^Warning: /m);
  expect(await designToolFor('c.json')(harmless)).toMatch(/^Warning: /m);
});

it('does not call the VIP of Talos kube-vip in a fix', async () => {
  const set = { 'cluster.installer': 'talos' };
  expect(await designToolFor('d.json')({ from: 'lb-on-masters', set })).toContain(
    'new API endpoint: VIP',
  );
});

it('says whether it created the file', async () => {
  const design = designToolFor('e.json');
  expect(await design({ hosts: [{ name: 'w1', roles: ['worker'] }] })).toMatch(
    /^e\.json did not exist, so this is a new design\.\nCreated e\.json\.$/m,
  );
  expect(await design(harmless)).toMatch(/^Saved e\.json\./);
});

it('says first that the goal is missed, and saves the result', async () => {
  const design = designToolFor('f.json');
  await design({ from: 'stacked-3-zones' });
  expect(await design({ survive: 'zone+host', apply: ['goal'] })).toMatch(
    /^The design does not meet its goal “.+”\. Tell the user\.\nSaved[^]*No repair meets/,
  );
  expect(await design({ survive: 'zone', apply: ['goal'] })).toMatch(/^Saved/);
});
