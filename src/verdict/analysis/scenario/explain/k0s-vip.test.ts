import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { inEnglish, scenarioTexts } from '../../../../testing/verdict/tell-scenario.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { describeState } from '../../describe.ts';
import { evaluateScenario } from '../../evaluate.ts';
import { explainScenario } from '../explain-scenario.ts';

const k0s = (kubernetesVersion = '1.35.3') =>
  topology()
    .cluster({ installer: 'k0s', kubernetesVersion })
    .zones(3)
    .stacked(3)
    .kubeVip('10.0.0.100');

it('keeps the VIP on a master whose API server stops', () => {
  const scenario = { failed: ['m1:kube-apiserver'] };
  const [side] = scenarioTexts(k0s(), scenario);
  expect(side?.moves).toEqual([]);
  expect(side?.follows).toMatch(/master-1 still holds .* forwards requests to the healthy masters/);
  expect(side?.interrupted).toContainEqual(expect.stringMatching(/^0–1 s: .* to master-1 until/));
  expect(scenarioTexts(k0s('1.34.1'), scenario)[0]?.follows).toContain('Before k0s 1.34.2');
});

it('moves the VIP of a lost host, and knows no time for the proxy to drop any host', () => {
  expect(scenarioTexts(k0s(), { failed: ['host-m1'] })[0]?.moves).toEqual([
    'kube-vip: m1 > m2, 0–3.2 s',
  ]);
  expect(scenarioTexts(k0s(), { failed: ['host-m2'] })[0]?.interrupted).toContainEqual(
    expect.stringMatching(/^\?: It is not known .* to master-2/),
  );
});

it('gives the VIP to a master that runs, has no lease for it, and says what the verdict says', async () => {
  const index = indexTopology(k0s().build());
  const parts = [1, 2, 3].flatMap((n) => [`host-m${n}`, `e${n}`, `m${n}:kube-apiserver`]);
  await fc.assert(
    fc.property(fc.subarray(parts, { maxLength: 3 }), (failed) => {
      const [side] = explainScenario(index, { failed }).sides;
      const [judged] = evaluateScenario(index, { failed });
      if (side === undefined || judged === undefined) throw new Error('no side');
      const first = [1, 2, 3].find((n) => !failed.includes(`host-m${n}`));
      expect(side.state.vipHolders[0]?.holder).toBe(first === undefined ? null : `m${first}`);
      expect(side.state.api).toBe(judged.api);
      expect(inEnglish(side.sentence)).toContain(inEnglish(describeState(index, judged)));
      const texts = [...side.consequences, ...side.moves.map(({ why }) => why)].map(inEnglish);
      expect(texts.join(' ')).not.toMatch(/\blease\b/);
    }),
  );
});
