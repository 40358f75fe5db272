/** kube-vip on the masters and a row for the VIP are two statements about one endpoint. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { listedUnknownFacts } from '../../../design/model/provenance/unknown-facts.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { designFromPastedHosts, planHostImport } from '../../../testing/edits/pasted-rows.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { importedDesign } from '../../../testing/imports/host-files.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { answerFirstQuestion } from '../../../testing/verdict/open-verdict.ts';
import { questionOf } from '../../../verdict/unknown/questions.ts';

const address = '10.3.0.9';

function tableWith(vipRow: string, masterRole = 'master, etcd, kube-vip', at = 3): string {
  const masters = [1, 2, 3].map((n) => `cp${n} | 10.3.0.1${n} | ${masterRole}`);
  return ['name | address | role', '--- | --- | ---', ...masters.toSpliced(at, 0, vipRow)]
    .map((row) => `| ${row} |\n`)
    .join('');
}

const endpointsOf = ({ endpoints }: Topology): string[] =>
  endpoints.map((each) => `${each.kind} ${'address' in each ? each.address : ''}`);

/** The design after “No, kube-vip holds it”, if Quorate asks. */
function afterTrueAnswer(design: Topology): Topology {
  const answer = listedUnknownFacts(design)
    .flatMap((fact) => questionOf(indexTopology(design), fact)?.answers ?? [])
    .find(({ key }) => key === 'kube-vip');
  return answer ? runCommands(design, ...answer.commands) : design;
}

const phraseTable = tableWith(`k8s.shop.net | ${address} | kube-vip virtual IP`);

it('an import gives kube-vip the address, and still marks the guessed role', async () => {
  const design = (await importedDesign([{ file: 'hosts.md', text: phraseTable }]))!;
  expect(endpointsOf(design)).toEqual([`kube-vip ${address}`]);
  expect(design.checks.leftOut).toMatchObject([{ kind: 'guessed-role', about: 'k8s.shop.net' }]);
});

it('a paste rejects no row', () => {
  expect(endpointsOf(designFromPastedHosts(phraseTable))).toEqual([`kube-vip ${address}`]);
  const { rows, after } = planHostImport(topology().build(), phraseTable);
  expect(rows.flatMap(({ problems }) => problems)).toEqual([]);
  expect(endpointsOf(after)).toEqual([`kube-vip ${address}`]);
});

it('the true answer removes the empty kube-vip of a stored design', () => {
  const text = tableWith(`api | ${address} | VIP`, 'master, etcd');
  const stored = runCommands(designFromPastedHosts(text), {
    type: 'add-endpoint',
    kind: 'kube-vip',
  });
  const endpoints = stored.endpoints.map((each) =>
    each.kind === 'kube-vip' ? { ...each, address: '' } : each,
  );
  for (const design of [stored, { ...stored, endpoints }])
    expect(endpointsOf(answerFirstQuestion(design, 'No, kube-vip holds it').after)).toEqual([
      `kube-vip ${address}`,
    ]);
});

it('no true answer leaves two endpoints for one address', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom('k8s.shop.net', '-', 'vip', 'api', 'k8s-vip'),
      fc.constantFrom(
        'VIP',
        'VIP address',
        'kube-vip',
        'kube-vip virtual IP',
        'API VIP',
        '虚拟 IP',
      ),
      fc.constantFrom('master, etcd, kube-vip', 'master + kube-vip', 'master, etcd'),
      fc.constantFrom(0, 3),
      fc.constantFrom({}, { api: address }),
      async (name, role, masterRole, at, choices) => {
        const text = tableWith(`${name} | ${address} | ${role}`, masterRole, at);
        const imported = (await importedDesign([{ file: 'hosts.md', text }]))!;
        for (const design of [imported, designFromPastedHosts(text, undefined, choices)])
          expect(endpointsOf(afterTrueAnswer(design))).toEqual([`kube-vip ${address}`]);
      },
    ),
    { seed: 7, numRuns: 60 },
  );
});
