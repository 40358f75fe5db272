import { expect, it, vi } from 'vitest';
import { haproxyFile, keepalivedFile } from '../../../testing/imports/imported.ts';
import { hostsAsLines, designFromPastedHosts } from '../../../testing/edits/pasted-rows.ts';
import { topology } from '../../../testing/topology-builder.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { createDocumentStore } from '../../store/document-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { openFiles, pastedFile } from './open-files.ts';

it('fills variables from a dropped .env, and does not report it as unreadable', async () => {
  const session = { notify: vi.fn<() => void>(), compare: vi.fn<() => void>() };
  const design = topology().stacked(3).loadBalancers(1).vip('10.0.0.100').build();
  const masters = design.hosts.filter(({ name }) => name.startsWith('master'));
  const workspace = {
    session: { getState: () => session },
    document: { getState: () => ({ topology: design }) },
  } as unknown as Workspace;
  const env = masters.map(({ addresses }, at) => `M${at}=${addresses[0]}\n`).join('');
  const servers = masters.map((_, at) => `m${at} \${M${at}}:6443`);
  await openFiles(workspace, [
    new File([`${env}VIP=10.0.0.100\n`], '.env'),
    new File([haproxyFile({ servers })], 'haproxy.cfg'),
    new File([keepalivedFile({ address: '${VIP}' })], 'keepalived.conf'),
  ]);
  expect(session.notify).not.toHaveBeenCalled();
  // Only the addresses from the .env show that these files are of the open design.
  expect(session.compare).toHaveBeenCalledOnce();
});

it.each(['k8s.corp.example k8s-vip', 'k8s-vip k8s.corp.example'])(
  'shows a pasted /etc/hosts with %s as rows, and takes no alias for a zone',
  async (names) => {
    const set = vi.fn<(state: { dialog: { id: string; text: string } }) => void>();
    const workspace = {
      session: { getState: () => ({ set }) },
      document: { getState: () => ({ topology: topology().stacked(3).build() }) },
    } as unknown as Workspace;
    const text = `127.0.0.1\tlocalhost\n::1 localhost ip6-localhost\nff02::1 ip6-allnodes\n10.1.0.10 ${names}\n10.1.0.11 lb-1\n10.1.0.21 cp-1.corp.example cp-1\n`;
    await openFiles(workspace, [new File([text], pastedFile)]);
    const { dialog } = set.mock.calls[0]![0];
    expect(dialog.id).toBe('paste-rows');
    const listed = designFromPastedHosts(dialog.text);
    expect(listed.endpoints).toMatchObject([{ name: 'k8s.corp.example', address: '10.1.0.10' }]);
    expect(hostsAsLines(listed)).toEqual([
      'cp-1 10.1.0.21 control-plane etcd',
      'lb-1 10.1.0.11 load-balancer',
    ]);
  },
);

it.each([
  ['haproxy.cfg', 'keepalived.conf'],
  [pastedFile, pastedFile],
])('adds to the import of %s the file %s that is dropped next', async (first, second) => {
  const document = createDocumentStore('one', topology().build());
  const openDesign = vi.fn<Workspace['openDesign']>((design) => {
    document.setState({ topology: design });
  });
  const workspace = { document, session: createSessionStore(), openDesign } as unknown as Workspace;
  await openFiles(workspace, [new File([haproxyFile()], first)]);
  await openFiles(workspace, [new File([keepalivedFile()], second)]);
  expect(openDesign).toHaveBeenCalledOnce();
  const { endpoints, components } = document.getState().topology;
  expect(endpoints).toMatchObject([{ address: '10.0.0.100' }]);
  expect(components.filter(({ kind }) => kind === 'control-plane')).toHaveLength(3);
});

it('shows progress for a large folder, and opens nothing if it is cancelled', async () => {
  const session = createSessionStore();
  const openDesign = vi.fn<Workspace['openDesign']>();
  const workspace = { session, openDesign } as unknown as Workspace;
  const design = JSON.stringify(topology().stacked(3).build());
  const notes = Array.from({ length: 60 }, (_, at) => new File(['Hello'], `out/${at}.txt`));
  const files = [new File([design], 'out/topology.json'), ...notes];
  const cancelled = openFiles(workspace, files);
  session.getState().task!.stop();
  await cancelled;
  expect(openDesign).not.toHaveBeenCalled();
  await openFiles(workspace, files);
  expect(openDesign).toHaveBeenCalledOnce();
  expect(session.getState().task).toBeNull();
});
