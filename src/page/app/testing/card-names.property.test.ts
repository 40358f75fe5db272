import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { planGrowLayer, planShrinkLayer } from '../../../design/commands/layers/count-layer.ts';
import { commandLabel } from '../../../design/commands/labels/describe-command.ts';
import { checkConnection } from '../../../design/commands/wiring/plan-connection.ts';
import { describeChanges } from '../../../design/diff/describe-changes.ts';
import { describeDiff } from '../../../design/diff/describe-diff.ts';
import { diffTopologies } from '../../../design/diff/diff-topologies.ts';
import { listChanges } from '../../../design/diff/list-changes.ts';
import { cardNameOf, sharesHost } from '../../../design/graph/name-of.ts';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import { renderMessage, renderOnPage, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { sameValue } from '../../../design/model/utils/same-value.ts';
import { simulateSlide } from '../../../picture/slides/simulate-slide.ts';
import { offeredSlides } from '../../../picture/slides/slides.ts';
import { arbitraryDesign } from '../../../testing/generators/arbitrary-design.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../../../testing/generators/ordinary-design.ts';
import { collectedRuleTests } from '../../../testing/verdict/rule-cases.ts';
import { rules } from '../../../verdict/diagnostics/registry.ts';
import { checkDesign } from '../../../verdict/diagnostics/run.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { computeRecommendations } from '../../platform/jobs/advice.ts';
import { downtimeCauses, singleFailures, whatIfResults } from '../../platform/jobs/analysis.ts';
import { assessDesign } from '../../platform/jobs/assess.ts';
import { withDiagnosticTexts } from '../../platform/jobs/diagnostic-texts.ts';
import { safeFixes } from '../../platform/jobs/files.ts';

// With this mock, importing the tests of the rules collects their designs and runs nothing.
vi.mock(
  '../../../testing/verdict/rule-tester.ts',
  () => import('../../../testing/verdict/rule-cases.ts'),
);

import.meta.glob('../../../verdict/diagnostics/rules/*/*.test.ts', { eager: true });

const designs = fc.oneof(arbitraryDesign, ordinaryDesign);

/** The rules about the names in config files, whose texts must quote the stored name. */
const storedNameRules = /^naming\/|^etcd\/initial-cluster$/;

/** The outermost messages anywhere in a result. */
function messagesIn(value: unknown): Message[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('rule' in value && storedNameRules.test(String(value.rule))) return [];
  if ('text' in value && typeof value.text === 'object') return [value as Message];
  return (value instanceof Map ? [...value.values()] : Object.values(value)).flatMap(messagesIn);
}

function slideOfLoss(index: TopologyIndex, id: string) {
  return simulateSlide(index, { id, steps: [{ action: 'fail', targets: [id] }] });
}

/** What the page says about a design: its jobs, slides, refusals, labels and Changes. */
function pageResultsOf(topology: Topology) {
  const index = indexTopology(topology);
  const roles = topology.components.slice(0, 8);
  const layer = index.controlPlanes.map(({ id }) => id);
  const edits = [planGrowLayer(index, layer), planShrinkLayer(index, layer)];
  const blank = blankTopology();
  const withoutRoles = { ...blank, hosts: topology.hosts };
  return [
    runToEnd(assessDesign({ revision: 0, topology })),
    runToEnd(computeRecommendations(topology)),
    runToEnd(singleFailures(topology)),
    downtimeCauses(topology),
    whatIfResults(topology),
    safeFixes(topology),
    offeredSlides(index).map((slide) => simulateSlide(index, slide)),
    roles.map(({ id }) => slideOfLoss(index, id)),
    roles.flatMap((from) => roles.map((to) => checkConnection(topology, from.id, to.id))),
    edits.map((edit) => edit && commandLabel(topology, edit)),
    describeChanges(listChanges(withoutRoles, topology), withoutRoles, topology),
    describeDiff(diffTopologies(topology, blank), topology, blank),
  ];
}

/** Renames all roles, and returns the texts of `resultsOf` that have such a name, off and on the page. */
function textsWithStoredNames(given: Topology, resultsOf: (design: Topology) => unknown) {
  const components = given.components.map((each, at) => ({ ...each, name: `stored-${7000 + at}` }));
  const design = { ...given, components };
  const index = indexTopology(design);
  const hidden = components.filter(({ id, name }) => cardNameOf(index, id) !== name);
  const messages = messagesIn(resultsOf(design));
  const [offPage, onPage] = [renderMessage, renderOnPage].map((render) =>
    messages
      .map((each) => render(each, 'en'))
      .filter((text) => hidden.some(({ name }) => text.includes(name))),
  );
  return { offPage: offPage!, onPage: onPage! };
}

it('calls every role as its card does, except in problems about stored names', async () => {
  const count = countCases();
  const property = fc.property(designs, (design) => {
    const { offPage, onPage } = textsWithStoredNames(design, pageResultsOf);
    if (offPage.length > 0) count(design);
    expect(onPage).toEqual([]);
  });
  await fc.assert(property, { numRuns: 10 });
});

it('does so for the examples of every rule', () => {
  const problemsOf = (design: Topology) => {
    const index = indexTopology(design);
    return [checkDesign(index, {}).diagnostics.map(withDiagnosticTexts), judge(index)];
  };
  const examples = collectedRuleTests(rules).flatMap(({ invalid }) => invalid);
  const texts = examples.map(({ topology }) => textsWithStoredNames(topology, problemsOf));
  expect(texts.flatMap(({ offPage }) => offPage)).not.toEqual([]);
  expect(texts.flatMap(({ onPage }) => onPage)).toEqual([]);
});

it('never gives a stopped role the headline of its lost host, unless it is alone there', async () => {
  const count = countCases();
  const property = fc.property(designs, fc.boolean(), (generated, isNamedLikeHost) => {
    const drawn = indexTopology(generated);
    const components = generated.components.map((each) =>
      isNamedLikeHost ? { ...each, name: cardNameOf(drawn, each.id) } : each,
    );
    const index = indexTopology({ ...generated, components });
    for (const { id, host } of components.slice(0, 8)) {
      const [role, whole] = [slideOfLoss(index, id), slideOfLoss(index, host)];
      // A role that is alone on its host may have the host's headline, if the result is the same.
      const isSame = sameValue([role.result, role.tone], [whole.result, whole.tone]);
      if (!sharesHost(index, id) && isSame) continue;
      count(generated);
      for (const render of [renderOnPage, renderMessage]) {
        for (const language of ['en', 'zh'] as const)
          expect(render(role.lost!, language)).not.toBe(render(whole.lost!, language));
        expect(render(role.lost!, 'en')).not.toMatch(/^(?:load balancer|worker) on/);
      }
    }
  });
  await fc.assert(property, { numRuns: 20 });
});
