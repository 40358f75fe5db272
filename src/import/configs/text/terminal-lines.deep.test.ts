import { expect, it } from 'vitest';
import { importConfigs } from '../read-configs.ts';
import { withoutTerminalLines } from './terminal-lines.ts';

const nodes = `{
  "apiVersion": "v1",
  "kind": "List",
  "items": [{ "apiVersion": "v1", "kind": "Node", "metadata": { "name": "m1" } }]
}
`;

it.each([
  'Warning: version difference between client (1.36) and server (1.33) exceeds the minor version skew',
  'W1224 10:11:12.123456   12345 warnings.go:70] v1 ComponentStatus is deprecated in v1.19+',
  '$ kubectl get nodes -o json',
  'root@m1:~# kubectl get nodes -o json',
  '[me@laptop k8s]$ sudo kubectl get nodes -o json',
  '\nWarning: one\n\nWarning: two',
])('reads the output of a program below %j', async (above) => {
  const { result } = await importConfigs([{ file: 'nodes.json', text: `${above}\n${nodes}` }]);
  expect(result.ok && result.design.topology.hosts.map(({ name }) => name)).toEqual(['m1']);
});

it('keeps the number of each line, and every other text', () => {
  const above = 'Warning: a\n\n$ kubectl get nodes -o json\n';
  expect(withoutTerminalLines(`${above}${nodes}`)).toBe(`\n\n\n${nodes}`);
  const config = '# Written by hand\nglobal\n  maxconn 5\nWarning: x\n';
  expect(withoutTerminalLines(config)).toBe(config);
  expect(withoutTerminalLines('Warning: a')).toBe('Warning: a');
});
