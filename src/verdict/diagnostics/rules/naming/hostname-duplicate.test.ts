import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './hostname-duplicate.ts';

const withHostNames = (...names: string[]) =>
  topology()
    .stacked(3)
    .with((design) => {
      for (const [n, name] of names.entries()) {
        const host = design.hosts[n];
        if (host) host.name = name;
      }
    });

ruleTester(rule, {
  valid: [
    { name: 'different names', topology: topology().stacked(3) },
    {
      name: 'two hosts without a name (reported by another rule)',
      topology: withHostNames('', ''),
    },
  ],
  invalid: [
    {
      name: 'the same name twice, and once in upper case',
      topology: withHostNames('node', 'node', 'Node'),
      diagnostics: [
        { messageId: 'duplicate', severity: 'error', targets: ['host-m2', 'host-m1'] },
        { messageId: 'case', targets: ['host-m3', 'host-m1'] },
      ],
      fix: 'safe',
      fixed: (design) =>
        expect(design.hosts.map(({ name }) => name)).toEqual(['node', 'node-2', 'node-3']),
    },
  ],
});
