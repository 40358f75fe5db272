import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './hostname-invalid.ts';

const withHostName = (name: string) =>
  topology()
    .stacked(3)
    .with((design) => {
      const host = design.hosts[0];
      if (host) host.name = name;
    });

ruleTester(rule, {
  valid: [
    { name: 'a short name', topology: withHostName('node-1') },
    { name: 'a fully qualified name', topology: withHostName('node-1.dc.example.internal') },
    { name: 'a path (reported by another rule)', topology: withHostName('../etc') },
  ],
  invalid: [
    ...['Node', 'node_1', '-node', 'node.', 'a b', '主机', 'x'.repeat(64), '$(reboot)'].map(
      (name) => ({
        name,
        topology: withHostName(name),
        diagnostics: [{ messageId: 'invalid', severity: 'error' as const, targets: ['host-m1'] }],
        fix: 'safe' as const,
      }),
    ),
    {
      name: 'a name without a Latin letter or digit',
      topology: withHostName('主节点一'),
      diagnostics: [{ messageId: 'invalid' }],
      fix: 'safe',
      fixed: (design) => expect(design.hosts[0]?.name).toBe('master-1'),
    },
    {
      name: 'no name',
      topology: withHostName(' '),
      diagnostics: [{ messageId: 'empty' }],
      fix: 'safe',
      fixed: (design) => expect(design.hosts[0]?.name).toBe('host'),
    },
  ],
});
