import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { hostFilesOf, importedDesign } from '../../../testing/imports/host-files.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { judge } from '../../../verdict/judge/judge.ts';

const designs = fc
  .record({
    software: fc.constantFrom('haproxy' as const, 'nginx' as const),
    port: fc.constantFrom(7443, 8443),
    isOnMasters: fc.boolean(),
  })
  .map(({ isOnMasters, software, port }) => {
    const healthCheck = software === 'nginx' ? 'tcp' : 'readyz';
    const stacked = topology().stacked(3);
    return (isOnMasters ? stacked.loadBalancersOnMasters() : stacked.loadBalancers(2))
      .vip('10.0.0.100')
      .with(({ components }) => {
        for (const each of components) {
          if (each.kind === 'load-balancer') Object.assign(each, { software, port, healthCheck });
        }
      })
      .build();
  });

/** Patterns of config values, each with whether the verdict depends on it. */
const values = [
  [/(?<=^ *bind [^\n]*:)[78]443/gm, true],
  [/(?<=^ *listen )(?:\[::\]:)?[78]443/gm, true],
  [/(?<=^ *mode )tcp/gm, true],
  [/(?<=^ *virtual_router_id )\d+/gm, true],
  [/(?<=^ *state )BACKUP/gm, true],
  [/(?<=^ *advert_int )\d+/gm, true],
  [/nopreempt$/gm, true],
  [/(?<=^ *priority )\d+/gm, false],
  [/(?<=^ *interface )\w+/gm, false],
  [/(?<=^ *maxconn )\d+/gm, false],
  [/(?<=^ *script )"[^"\n]*"/gm, true],
  [/(?<=(?:pod|service)Subnet: )\S+/g, false],
  [/(?<=controlPlaneEndpoint: )\S+/g, false],
] as const;

const errorsOf = (design: Topology): string[] =>
  runDiagnostics(indexTopology(design)).flatMap(({ rule, severity }) =>
    severity === 'error' ? rule : [],
  );

it('takes a value that a file does not show neither for a fault nor for a sound one', () =>
  fc.assert(
    fc.property(
      designs,
      fc.subarray([...values], { minLength: 1, maxLength: 3 }),
      fc.boolean(),
      async (design, hidden, isOnAllHosts) => {
        const files = hostFilesOf(design);
        const host = files.find(({ file }) => file.endsWith('keepalived.conf'))!.file.split('/')[1];
        let decides = false;
        const open = files.map(({ file, text }) => {
          if (!isOnAllHosts && file.split('/')[1] !== host) return { file, text };
          const hide = (before: string, [value, isUsed]: (typeof values)[number]): string => {
            const after = before.replace(value, '<unknown>');
            decides ||= isUsed && after !== before;
            return after;
          };
          return { file, text: hidden.reduce(hide, text) };
        });
        const found = (await importedDesign(open))!;
        expect(errorsOf(found)).toEqual([]);
        expect(JSON.stringify([found.cluster, found.hosts])).not.toContain('<unknown>');
        const { state, likely } = judge(indexTopology(found));
        expect(likely).toBe('survives');
        expect(decides && state === 'survives').toBe(false);
      },
    ),
    { numRuns: 20 },
  ));
