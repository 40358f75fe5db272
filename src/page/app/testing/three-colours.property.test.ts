import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DesignDraft } from '../../../design/commands/draft.ts';
import { growLayer } from '../../../design/commands/layers/grow.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { designTable } from '../../../picture/drawn/design-table.ts';
import { requestFlowsOf } from '../../../picture/drawn/flows.ts';
import { pictureScopeOf } from '../../../picture/drawn/scope.ts';
import { captionOf } from '../../../picture/files/drawn/caption.ts';
import { simulateSlide } from '../../../picture/slides/simulate-slide.ts';
import { arbitrarySoundDesign } from '../../../testing/generators/arbitrary-design.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { computeTolerance } from '../../../verdict/analysis/compute-tolerance.ts';
import { availabilityOf } from '../../../verdict/analysis/exact/availability.ts';
import { describeLikelyDowntime } from '../../../verdict/judge/verdict-text.ts';
import { assessDesign } from '../../platform/jobs/assess.ts';
import { simulateSingleFailure } from '../../platform/react/run-simulation.ts';
import { verdictLineButtons } from '../../store/verdict-line-buttons.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { judge } from '../../../verdict/judge/judge.ts';

/** Redundant designs whose health checks differ. */
const checked = fc
  .record({
    zones: fc.constantFrom(0, 2, 3, 3),
    masters: fc.constantFrom(3, 5),
    installer: fc.constantFrom(undefined, undefined, 'rke2', 'talos'),
    front: fc.constantFrom('vip', 'vip', 'vip', 'cloud', 'proxy'),
    check: fc.constantFrom('readyz', 'readyz', 'tcp', 'nginx', 'none'),
  })
  .map(({ zones, masters, installer, front, check }) => {
    const design = topology().zones(zones).stacked(masters).oneSegment();
    if (installer !== undefined) design.cluster({ installer });
    const software = check === 'nginx' ? 'nginx' : 'haproxy';
    const healthCheck = check === 'tcp' || installer !== undefined ? 'tcp' : 'readyz';
    if (front === 'cloud') return design.cloudLoadBalancer().build();
    if (front === 'proxy') return design.nodeProxy({ software, healthCheck }).build();
    const fault = { kind: 'masters-unchecked', place: 'haproxy.cfg:9', about: 'm1' } as const;
    return design
      .loadBalancers(2, { software, healthCheck, ...(check === 'none' && { faults: [fault] }) })
      .vip('10.0.0.100')
      .build();
  });
const designs = fc.oneof({ weight: 2, arbitrary: checked }, arbitrarySoundDesign);
const numRuns = Math.max(40, fc.readConfigureGlobal().numRuns ?? 0);
const language = 'en';

it('shows each loss in one colour everywhere, and the worst of them in the verdict', async () => {
  const seen = { green: countCases(3), amber: countCases(), red: countCases() };
  await fc.assert(
    fc.property(designs, (design) => {
      const index = indexTopology(design);
      const said = judge(index);
      fc.pre(said.state === 'survives' || said.state === 'fails');
      // An error makes a design amber that loses nothing.
      fc.pre(said.state === 'fails' || said.losesRequests || said.cause === undefined);
      const colours = computeTolerance(index).single.flatMap(({ id, state }) => {
        const slide = simulateSlide(index, { id, steps: [{ action: 'fail', targets: [id] }] });
        const caption = captionOf(index, { language, played: slide });
        const { colour } = simulateSingleFailure(index, id);
        expect([slide.tone, caption.tone]).toEqual([colour, colour]);
        const { rows } = designTable(index, { language, ...caption });
        const marked = new Set(
          rows.flatMap((row) => [row, ...row.slots]).flatMap(({ lacks }) => lacks ?? []),
        );
        const scope = pictureScopeOf(index, caption);
        const losing = requestFlowsOf(index, scope).filter(({ loses }) => loses);
        expect([...marked].filter((each) => each !== colour)).toEqual([]);
        expect(losing.length > 0).toBe(state.api === 'partial');
        expect(losing.length > 0 && marked.size === 0).toBe(false);
        expect(losing.filter(({ to }) => scope.works(to))).toEqual([]);
        const holdsAll = design.hosts.every(({ failureDomain }) => failureDomain === id);
        return holdsAll || index.endpoints.has(id) ? [] : colour;
      });
      // The installer's own TCP check leaves the verdict green, although its losses are amber.
      const isInstallersCheck = runDiagnostics(index).some(
        ({ rule, severity }) => rule === 'lb/tcp-check' && severity === 'info',
      );
      const counted =
        isInstallersCheck && !said.losesRequests ? (['red'] as const) : (['red', 'amber'] as const);
      const worst = counted.find((each) => colours.includes(each)) ?? 'green';
      expect(said.colour).toBe(worst);
      expect(simulateSlide(index, { id: 'intact', steps: [] }).tone).toBe(worst);
      expect(renderMessage(said.sentence, language).startsWith('Fails')).toBe(worst === 'red');
      const signs = said.signs.map(({ state }) => state);
      expect(signs.every((each) => each === 'good')).toBe(worst === 'green');
      expect(signs.includes('bad') && worst !== 'red').toBe(false);
      seen[worst](design);
    }),
    { numRuns },
  );
});

it('has a repair for lost requests', async () => {
  const seen = countCases();
  await fc.assert(
    fc.property(checked, (design) => {
      const index = indexTopology(design);
      fc.pre(judge(index).losesRequests && judge(index).state !== 'depends');
      const assessment = runToEnd(assessDesign({ revision: 0, topology: design }));
      const { remedy, diagnostics, statement } = assessment;
      const rules = diagnostics.map(({ rule }) => rule);
      expect(rules).toContain(statement.cause?.rule);
      expect(rules).not.toContain('failure-domain/host-not-survived');
      expect(verdictLineButtons(assessment).are).toBe('remedy');
      const draft = new DesignDraft(index);
      for (const command of remedy?.commands ?? []) draft.run(command);
      const colour = judge(draft.index).colour;
      expect(colour).toBe(remedy?.verdict.colour);
      expect(colour).not.toBe('red');
      // With kubeadm, a check of /readyz is always possible.
      expect(design.cluster.installer === undefined && colour !== 'green').toBe(false);
      seen(design);
    }),
    { numRuns: Math.ceil(numRuns / 3) },
  );
});

it('says why, if another load balancer raises the downtime', async () => {
  const worse = countCases(3);
  await fc.assert(
    fc.property(designs, fc.boolean(), (design, isBlind) => {
      const index = indexTopology(design);
      fc.pre(index.loadBalancers.length > 0 && describeLikelyDowntime(index) !== undefined);
      const draft = new DesignDraft(index);
      const id = growLayer(draft, 'load-balancer');
      if (isBlind)
        draft.run({
          type: 'update-element',
          collection: 'components',
          id,
          patch: { healthCheck: 'tcp', priority: 200 },
        });
      // Skip cases that gain an etcd member, which can happen if the load balancers run on the
      // masters.
      fc.pre(draft.index.etcdMembers.length === index.etcdMembers.length);
      const [before = 0, after = 0] = [index, draft.index].map(
        (each) => availabilityOf(each)?.own.minutesPerYear,
      );
      const text = describeLikelyDowntime(draft.index);
      const isExplained =
        text === undefined ||
        /partial outages|not measured/.test(renderMessage(text, language)) ||
        judge(draft.index).fatal.includes(id) ||
        // Accept `lb/backends-incomplete`: a copied load balancer inherits the missing backends of
        // the original.
        runDiagnostics(draft.index).some(
          ({ rule, targets }) => rule === 'lb/backends-incomplete' && targets[0].id === id,
        );
      const isWorse = after > before + 1e-6;
      if (isWorse) worse(design);
      expect(isWorse && !isExplained).toBe(false);
    }),
    { numRuns },
  );
});
