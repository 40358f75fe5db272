import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { buildBundle } from '../bundle.ts';
import { installFunctions } from './install-functions.ts';

it('requires the client certificate only on masters with an external etcd', () => {
  const scriptOf = (design: ReturnType<typeof topology>): string =>
    buildBundle(design.build(), { language: 'en' }).files.find(
      ({ path }) => path === 'hosts/master-1/install.sh',
    )?.content ?? '';
  const key = 'stage_etcd_client_certificates';
  expect(scriptOf(topology().controlPlanes(3).externalEtcd(3))).toContain(key);
  // A second etcd, for example for events, next to the members on the masters.
  const second = topology()
    .stacked(3)
    .host('events')
    .with(({ components, etcdClusters }) => {
      components.push({ kind: 'etcd', id: 'events', name: 'events', host: 'host-events' });
      const [first] = etcdClusters;
      if (first === undefined) throw new Error('no etcd cluster');
      const members = [{ component: 'events', learner: false }];
      etcdClusters.push({ ...first, id: 'other', name: 'other', placement: 'external', members });
    });
  expect(scriptOf(second)).not.toContain(key);
});

it.for(templates)('only calls the functions that every host has next to it: $id', (template) => {
  const { files } = buildBundle(template.build(), { language: 'en' });
  const defined = new Set(installFunctions.match(/^\w+(?=\(\))/gm));
  const scripts = files.filter(({ path }) => path.endsWith('/install.sh'));
  expect(scripts).not.toEqual([]);
  for (const { path, content } of scripts) {
    const beside = files.find((file) => file.path === path.replace(/\.sh$/, '-functions.sh'));
    expect(beside?.content).toBe(installFunctions);
    const calls = content
      .split('\n')
      .filter((line) => !/^(?:#|$|\w+=|set |cd |\. |ip )/.test(line));
    expect(calls.filter((line) => !defined.has(line.split(' ')[0] ?? ''))).toEqual([]);
  }
});
