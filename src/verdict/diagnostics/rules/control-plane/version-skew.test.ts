import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { rule } from './version-skew.ts';

/**
 * Builds a design in which some components have their own version. `versions` is by component ID.
 */
const withVersions = (kubernetesVersion: string, versions: Record<string, string>) =>
  topology()
    .cluster({ kubernetesVersion })
    .stacked(3)
    .loadBalancers(2)
    .workers(2)
    .vip('10.0.0.100')
    .with(({ components }) => {
      for (const component of components) {
        const version = versions[component.id];
        if (version !== undefined) component['version'] = version;
      }
    });

const versionOf = (id: string) => (document: Topology) =>
  document.components.find((component) => component.id === id)?.['version'];

ruleTester(rule, {
  valid: [
    { name: 'the same version everywhere', topology: withVersions('1.34.9', {}) },
    {
      name: 'masters in the middle of an upgrade',
      topology: withVersions('1.34.9', { m1: '1.35.0' }),
    },
    {
      name: 'kubelets three minor versions older',
      topology: withVersions('1.34.9', { w1: 'v1.31.14', w2: '1.32' }),
    },
    {
      name: 'a newer patch version on a worker',
      topology: withVersions('1.34.1', { w1: '1.34.9' }),
    },
    { name: 'invalid versions', topology: withVersions('1.34.9', { w1: 'newest', m2: '' }) },
    {
      name: 'workers without a master',
      topology: topology()
        .workers(1)
        .with(({ components: [worker] }) => {
          if (worker) worker['version'] = '1.20.0';
        }),
    },
  ],
  invalid: [
    {
      name: 'masters two minor versions apart',
      topology: withVersions('1.34.9', { m2: '1.36.0' }),
      diagnostics: [
        {
          messageId: 'apiServers',
          severity: 'error',
          targets: ['m2', 'm1'],
          data: { newest: 'master-2', newestVersion: '1.36.0', oldestVersion: '1.34.9' },
        },
      ],
      fix: 'suggestion',
      fixed: (document) => expect(versionOf('m2')(document)).toBeUndefined(),
    },
    {
      name: 'a worker newer than the oldest master',
      topology: withVersions('1.34.9', { m1: '1.35.0', m2: '1.35.0', w2: '1.35.0' }),
      diagnostics: [
        {
          messageId: 'newer',
          targets: ['w2', 'm3'],
          data: { node: 'worker-2', version: '1.35.0', masterVersion: '1.34.9' },
        },
      ],
      fix: 'suggestion',
      fixed: (document) => expect(versionOf('w2')(document)).toBeUndefined(),
    },
    {
      name: 'workers that are too old after an upgrade of the masters',
      topology: withVersions('1.34.9', { m1: '1.35.0', w1: '1.31.14' }),
      diagnostics: [
        { messageId: 'older', targets: ['w1', 'm1'], data: { masterVersion: '1.35.0' } },
      ],
      fix: 'suggestion',
    },
    {
      name: 'masters whose upgrade would leave the workers too old',
      topology: withVersions('1.36.0', {
        m1: '1.34.9',
        m2: '1.32.9',
        m3: '1.34.9',
        w1: '1.31.0',
        w2: '1.31.0',
      }),
      diagnostics: [{ messageId: 'apiServers' }],
      fix: 'none',
    },
  ],
});
