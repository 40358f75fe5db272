import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './path-unsafe.ts';

const withHostName = (name: string) =>
  topology()
    .stacked(3)
    .with((design) => {
      const host = design.hosts[0];
      if (host) host.name = name;
    });

ruleTester(rule, {
  valid: [
    { name: 'a host name', topology: withHostName('node-1') },
    { name: 'a name that only starts like a device', topology: withHostName('console-1') },
    { name: 'an invalid name that stays in its folder', topology: withHostName('node_1') },
  ],
  invalid: [
    ...['../../etc/passwd', '/etc', 'a\\b', '..', 'C:', 'a\u0000b'].map((name) => ({
      name: JSON.stringify(name),
      topology: withHostName(name),
      diagnostics: [{ messageId: 'escapes', severity: 'error' as const, targets: ['host-m1'] }],
      fix: 'safe' as const,
    })),
    {
      name: 'a device name on Windows, a warning',
      topology: withHostName('con'),
      diagnostics: [{ messageId: 'device', severity: 'warning' }],
      fix: 'safe',
      fixed: (design) => expect(design.hosts[0]?.name).toBe('host-con'),
    },
  ],
});
