import { expect, it, vi } from 'vitest';
import { haproxyFile, keepalivedFile } from '../../testing/imported.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { Workspace } from '../platform/react/workspace.tsx';
import { openFiles } from './open-files.ts';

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
