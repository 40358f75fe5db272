import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { findLosses } from '../../testing/outputs/find-losses.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildConfigFiles } from '../bundle.ts';

const configNames = { haproxy: 'haproxy.cfg', nginx: 'nginx.conf' } as const;

it('asks about the masters that go, unless some stay and as many come', async () => {
  const masters = fc.subarray([1, 2, 3, 4, 5, 6], { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(
      fc.constantFrom('haproxy', 'nginx'),
      fc.constantFrom('10.0.1.', 'fd00::'),
      masters,
      masters,
      (software, network, before, after) => {
        const [old = '', next = ''] = [before, after].map((numbers) => {
          const design = topology().stacked(numbers.length).loadBalancers(1, { software }).build();
          for (const [at, host] of design.hosts.entries())
            host.addresses = [network + (numbers[at] ?? 9)];
          const files = buildConfigFiles(indexTopology(design));
          return files.find(({ path }) => path.endsWith(configNames[software]))?.content;
        });
        const gone = before.filter((each) => !after.includes(each));
        const isAsked = gone.length === before.length || after.length < before.length;
        expect(findLosses(software, { [configNames[software]]: old }, next).losses).toBe(
          isAsked ? gone.map((each) => network + each).join() : '',
        );
      },
    ),
    { numRuns: 25 },
  );
});

it('never drops a line of an address block in silence', async () => {
  const word = fc.constantFrom('10.0.0.91', 'fd00::5/64', '$A', '${B}', '@lb-1', '@^lb-2', 'web');
  await fc.assert(
    fc.property(
      fc.constantFrom('virtual', 'static'),
      fc.constantFrom('ipaddress', 'routes', 'rules'),
      fc.array(word, { minLength: 1, maxLength: 3 }),
      (scope, kind, words) => {
        const files = { 'keepalived.conf': `${scope}_${kind} {\n ${words.join(' ')}\n}\n` };
        const next = 'virtual_ipaddress {\n 10.0.0.100\n}\n';
        const { losses } = findLosses('keepalived', files, next);
        expect(losses).toMatch(/^[\w:./+-]+$/);
        expect(findLosses('keepalived', files, next, losses).said).toBe('');
      },
    ),
    { numRuns: 15 },
  );
});
