import { expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { fileRemarksOf } from './file-notes.ts';
import { designWithInstaller } from '../../../testing/generators/arbitrary-installer.ts';

const design = topology()
  .cluster({ auditLog: true })
  .zones(2)
  .stacked(3)
  .loadBalancers(2)
  .vip('10.0.0.100')
  .with(({ components }) => {
    for (const each of components) if (each.kind === 'load-balancer') each.software = 'nginx';
  })
  .build();
const bundle = buildBundle(designWithInstaller('kubespray', design), { language: 'en' });
const remarksText = (path: string, what: 'notes' | 'limits'): string =>
  fileRemarksOf(bundle, path)
    [what].map(({ message }) => renderMessage(message, 'en'))
    .join('\n');

it('shows the notes of a file, but not those of others', () => {
  const notes = remarksText('hosts/lb-1/etc/nginx/nginx.conf', 'notes');
  expect(notes.match(/no active health check/g)).toHaveLength(1);
  expect(remarksText('hosts/master-1/install.sh', 'notes')).toBe('');
});

it('shows the limits of a tool with each of its files', () => {
  const vars = 'tools/kubespray/inventory/group_vars/all/etcd.yml';
  expect(remarksText(vars, 'limits')).toContain('Kubespray files ignore');
  expect(remarksText('tools/hosts', 'limits')).not.toContain('Kubespray files ignore');
  expect(remarksText('README.md', 'limits')).toBe('');
});
